#!/usr/bin/env bash
# Tests the manual's batch script on a Slurm cluster of one node, which it starts on loopback and
# stops again. Needs root, and Debian's slurmctld, slurmd, slurm-client and munge.

# Slurm listens on the address of the host's name. If that is not loopback, the test gets its own.
if [ "$(id -u)" = 0 ] && ! getent ahostsv4 "$(hostname)" | head -n 1 | grep -q '^127\.0\.0\.1 '; then
  [ "$(hostname)" != localhost ] || exit 1
  # shellcheck disable=SC2016
  exec unshare --uts bash -c 'hostname localhost && exec bash "$0"' "$0"
fi
# shellcheck source=Tests/Schedulers/common.sh
source "$(dirname "$0")/common.sh"
[ "$(id -u)" = 0 ] || fail "Slurm's daemons need root"
require "install slurmctld, slurmd, slurm-client and munge" slurmctld slurmd sbatch munged

# No setting of another Slurm cluster may reach these commands.
unset "${!SLURM_@}" "${!SBATCH_@}" "${!SQUEUE_@}" "${!SCANCEL_@}"
export SLURM_CONF=$folder/slurm.conf
read -r controller_port node_port < <(free_ports 2)
chmod 755 "$folder"
mkdir state spool bin
mkdir -m 700 munge
printf 'CgroupPlugin=cgroup/v1\nCgroupAutomount=no\n' >cgroup.conf
cat >slurm.conf <<END
ClusterName=test
SlurmctldHost=localhost(127.0.0.1)
SlurmctldPort=$controller_port
SlurmdPort=$node_port
CommunicationParameters=NoCtldInAddrAny,NoInAddrAny
SlurmUser=root
# A requeued job waits until its credential has expired.
AuthInfo=socket=$folder/munge.socket,cred_expire=10
StateSaveLocation=$folder/state
SlurmdSpoolDir=$folder/spool
SlurmctldPidFile=$folder/slurmctld.pid
SlurmdPidFile=$folder/slurmd.pid
ProctrackType=proctrack/linuxproc
TaskPlugin=task/none
SelectType=select/cons_tres
SelectTypeParameters=CR_CPU
SchedulerParameters=sched_interval=1,batch_sched_delay=0
SlurmdParameters=config_overrides
MailProg=/bin/true
ReturnToService=2
NodeName=localhost NodeAddr=127.0.0.1 CPUs=2
PartitionName=all Nodes=ALL Default=YES State=UP
END

node_is_idle() { [ "$(sinfo --noheader --format=%T)" = idle ]; }
queue_is_empty() { local jobs && jobs=$(squeue --noheader) && [ -z "$jobs" ]; }
has_state() { [ "$(squeue --noheader --states=all --jobs="$1" --format=%T)" = "$2" ]; }
# finished JOB TASK...: waits for the queue to empty, and fails unless the tasks succeeded.
finished() {
  await "the array $1 to end" queue_is_empty
  for task in "${@:2}"; do has_state "$1_$task" COMPLETED || fail "task $1_$task did not succeed"; done
}

mungekey --create --keyfile="$folder/munge/key"
start munged munged --foreground --force --socket="$folder/munge.socket" \
  --key-file="$folder/munge/key" --pid-file="$folder/munge/pid" --seed-file="$folder/munge/seed"
await munged munge --no-input --socket="$folder/munge.socket"
start slurmctld slurmctld -D
start slurmd slurmd -D -N localhost
await "the node" node_is_idle
before_stopping() { timeout 10 scancel --partition=all --signal=KILL --full 2>/dev/null; }
check_loopback_only

# Tasks start fedsim through this script, which leaves the process ID for the test to kill.
cat >bin/fedsim <<END
#!/bin/sh
echo \$\$ >"pid-\$SLURM_ARRAY_TASK_ID"
exec "$(command -v fedsim)" "\$@"
END
chmod +x bin/fedsim
submit() { PATH=$folder/bin:$PATH sbatch --parsable "$@"; }

echo "An array of eight, of which task 3 is killed and requeued"
# Task 3 has seed 4: first a short run, and then one that must be long enough to be killed in. Its
# length is doubled until it takes this build of fedsim most of a second.
scenario=(builtin:three-regions --set warmup=0s --set 'expect=[]')
milliseconds() {
  local TIMEFORMAT=%3U
  { time fedsim run "${scenario[@]}" --set "duration=$1s" --quiet; } 2>&1 | tail -n 1 | tr -d .,
}
baseline=$((10#$(milliseconds 1)))
for ((long = 4; 10#$(milliseconds $long) < baseline + 500; long *= 2)); do
  [ "$long" -lt 10000 ] || fail "fedsim does not simulate"
done
sweep=(sweep "${scenario[@]}" --vary "duration=1s,${long}s" --seeds 1..8 --format json)
job=$(submit "$examples/fedsim.sbatch" "${sweep[@]}" --keep runs)
interval=0.01 await "the first run of task 3" compgen -G 'runs/*-4.result.json'
kill -KILL "$(cat pid-3)"
await "task 3 to fail" has_state "${job}_3" FAILED
await "task 3 to be requeued" scontrol requeue "${job}_3"
fedsim "${sweep[@]}" --html one.html >one.json
finished "$job" {0..7}
grep -F 'shard 3/8: 1 run reused, 1 simulated' "fedsim-$job-3.log" ||
  fail "task 3 did not resume after its first run"
fedsim "${sweep[@]}" --html merged.html --keep runs --require-kept >merged.json
cmp one.json merged.json
cmp one.html merged.html

echo "An array that starts at 1 and has a step"
job=$(submit --array=1-7:3 "$examples/fedsim.sbatch" check --runs 7 --keep trials)
fedsim check --runs 7 >one.txt
finished "$job" 1 4 7
fedsim check --runs 7 --keep trials --require-kept >merged.txt
cmp one.txt merged.txt

echo "Passed on $(sinfo --version): the merges equal the output of one machine."
