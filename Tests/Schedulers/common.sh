# shellcheck shell=bash
# Functions that the scheduler tests share. Sourcing this file changes into a new temporary folder.
# When the test ends, the servers that it started are stopped and the folder is removed.
set -euo pipefail
examples=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../Sources/Documentation/sharding" && pwd)
export examples
if [ -n "${FEDSIM_PROGRAMS:-}" ]; then PATH=$(cd "$FEDSIM_PROGRAMS" && pwd):$PATH; fi
folder=$(mktemp -d)
cd "$folder"
servers=()

fail() {
  echo "FAILED: $*" >&2
  exit 1
}

# require ADVICE PROGRAM...
require() {
  for program in "${@:2}"; do
    command -v "$program" >/dev/null || fail "$program is not on the PATH; $1"
  done
}

# start NAME COMMAND...: runs a server until the test ends, with its output in NAME.log.
start() {
  "${@:2}" >"$1.log" 2>&1 </dev/null &
  servers=("$!" "${servers[@]}")
}

# await WHAT COMMAND...: repeats the command until it succeeds, for at most two minutes.
await() {
  local deadline=$((SECONDS + 120))
  until "${@:2}" >/dev/null 2>&1; do
    [ "$SECONDS" -lt "$deadline" ] || fail "timed out waiting for $1"
    sleep "${interval:-0.2}"
  done
}

# free_ports COUNT: prints that many different ports on which nothing listens.
free_ports() {
  python3 -c 'import socket, sys
sockets = [socket.create_server(("127.0.0.1", 0)) for _ in range(int(sys.argv[1]))]
print(*(s.getsockname()[1] for s in sockets))' "$1"
}

# Fails if a server of this test listens on a TCP address other than loopback.
check_loopback_only() {
  local pids addresses
  pids=$(IFS='|' && echo "${servers[*]}")
  addresses=$(ss -Hltnp | grep -E "pid=($pids)," | awk '{print $4}')
  if grep -v '^127\.' <<<"$addresses"; then fail "a server listens beyond loopback"; fi
}

# A test can replace this function to end its jobs while the servers still run.
before_stopping() { :; }

finish() {
  local status=$?
  set +e
  before_stopping
  for pid in "${servers[@]}"; do
    kill "$pid" 2>/dev/null
    for _ in {1..100}; do
      kill -0 "$pid" 2>/dev/null || break
      sleep 0.1
    done
    kill -KILL "$pid" 2>/dev/null
    wait "$pid" 2>/dev/null
  done
  if [ "$status" != 0 ]; then tail -n 15 -- *.log >&2 2>/dev/null; fi
  cd / && rm -rf "$folder"
  exit "$status"
}
trap finish EXIT
trap 'exit 130' INT TERM

require "install it, or set FEDSIM_PROGRAMS to its folder" fedsim
require "install python3 and iproute2" python3 ss
