#!/bin/sh
# Runs one shard of a fedsim command in each task of a Slurm array:
#
#   sbatch --array=0-7 fedsim.sbatch run my.yaml --seeds 1..64 --keep runs
#
# fedsim must be on the PATH, and the nodes must share the folder from which you submit. Options of
# sbatch, such as --time and --cpus-per-task, override the lines below.
#SBATCH --job-name=fedsim
#SBATCH --array=0-7
#SBATCH --cpus-per-task=1
#SBATCH --requeue
#SBATCH --output=fedsim-%A-%a.log
#SBATCH --open-mode=append
set -eu
command=${1:?name a fedsim command and its arguments after this script}
shift
if [ "$command" = check ]; then threads=--threads; else threads=--jobs; fi
exec fedsim "$command" --shard auto "$threads" "${SLURM_CPUS_PER_TASK:-1}" "$@"
