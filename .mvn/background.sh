#!/usr/bin/env bash
# Usage: .mvn/background.sh run LOG COMMAND...   runs COMMAND at the lowest priority; Maven does not wait for this
#        .mvn/background.sh await LOG            waits for that run, prints its output, and exits with its status
# The run holds a lock on LOG, so that one which was killed is noticed.
set -eu

log=$2
case $1 in
run)
  shift 2
  rm -f "$log.status"
  exec 9>"$log"
  flock 9
  nice -n 19 "$@" >&9 2>&1 &
  trap 'kill $! 2>/dev/null' EXIT
  status=0
  wait $! || status=$?
  trap - EXIT
  echo "$status" >"$log.status"
  ;;
await)
  flock "$log" cat "$log"
  [ -f "$log.status" ] || { echo "The run that writes $log was stopped." >&2; exit 1; }
  exit "$(<"$log.status")"
  ;;
*)
  echo "Usage: $0 run LOG COMMAND... | await LOG" >&2
  exit 2
  ;;
esac
