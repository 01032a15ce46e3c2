#!/usr/bin/env bash
# Runs the tests that call outside programs as on a machine that has only Swift, and requires that
# each one skips. FOLDER is the FEDSIM_TOOL_USERS of an earlier `swift test --parallel`, and
# BUILD is the folder of its test program.
set -euo pipefail
if [ $# -ne 2 ]; then
  echo "Usage: Tests/Packaging/without-tools.sh FOLDER BUILD" >&2
  exit 64
fi
tests=$(find "$1" -type f -printf '%f\n' | tr : / | sort)
if [ -z "$tests" ]; then
  echo "No test is recorded in $1." >&2
  exit 1
fi
runner=$(cd "$2" && pwd -P)/fedsimPackageTests.xctest
cd "$(dirname "$0")/../.."
path=$(mktemp -d)
trap 'rm -rf "$path"' EXIT
for program in sh bash cat cp ls mkdir; do ln -s "$(command -v "$program")" "$path"; done

status=0
for test in $tests; do
  if ! output=$(env -u FEDSIM_NO_SKIPS -u FEDSIM_TOOL_USERS PATH="$path" "$runner" "$test" 2>&1) ||
    [[ $output != *"Test skipped"*" is not installed"* ]]; then
    printf '%s must skip and name the missing tool, but printed:\n%s\n' "$test" "$output" >&2
    status=1
  fi
done
[ $status -ne 0 ] || echo "$(wc -l <<<"$tests") tests skip without their tools."
exit $status
