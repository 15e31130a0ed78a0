#!/bin/bash
# Takes the arguments of Kafka's script with this name, and stops the brokers of this installation.
set -eu

usage() {
  cat << 'END'
Usage: kafka-server-stop.sh [--node-id=ID | --process-role=ROLES]

Stops the nodes that kafka-server-start.sh of this installation has started, and waits for their end.
Exits with 1 if there is none.

  --node-id       only the node with this node.id. It overrides --process-role
  --process-role  only nodes with exactly these process.roles: broker, controller, or broker,controller

The environment variable SIGNAL names another signal than TERM. The script then does not wait.
END
}

WAIT_S=180

root=$(readlink -f "$0")
root=${root%/*/*}
# shellcheck source=bin/launcher/server
. "$root/bin/launcher/server"

node_id=
roles=
for argument in "$@"; do
  case $argument in
    --node-id=?*) node_id=${argument#*=} ;;
    --process-role=?*) roles=$(sorted_roles "${argument#*=}") ;;
    -h | --help) usage; exit 0 ;;
    # If a misspelt option were ignored, all nodes would stop.
    -* | *=*) wrong_use "$argument is neither --node-id=ID nor --process-role=ROLES" ;;
    # Many service units repeat the file with the settings here. Kafka ignores it, too.
    *) ;;
  esac
done

# Tells if the node that is_marked has just found is to be stopped.
is_chosen() {
  if [ -n "$node_id" ]; then
    [ "$its_node_id" = "$node_id" ]
  else
    [ -z "$roles" ] || [ "$its_roles" = "$roles" ]
  fi
}

chosen=()
for process in $(process_ids); do
  if is_marked "$process" && is_chosen; then chosen+=("$process"); fi
done
if [ ${#chosen[@]} = 0 ]; then
  # Scripts look for these words of Kafka's.
  echo 'No kafka server to stop'
  exit 1
fi

signal=${SIGNAL:-TERM}
kill -s "$signal" "${chosen[@]}" || fail "cannot send the signal $signal; check its name, and run this as the broker's user"
[ "${signal#SIG}" = TERM ] || exit 0

SECONDS=0
for process in "${chosen[@]}"; do
  while is_marked "$process"; do
    [ "$SECONDS" -lt "$WAIT_S" ] || fail "process $process still runs after $WAIT_S s; see its log, or use SIGNAL=KILL"
    sleep "$PAUSE_S"
  done
done
