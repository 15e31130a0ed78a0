#!/bin/bash
# Takes the arguments of Kafka's script with this name, and stops the brokers of this installation.
set -eu
# Kafka's script also works as 'sh kafka-server-stop.sh'.
[ -n "${BASH_VERSION:-}" ] || exec bash "$0" "$@"

usage() {
  cat << 'END'
Usage: kafka-server-stop.sh [--node-id=ID | --process-role=ROLES]

Stops the nodes that kafka-server-start.sh of this installation has started, and waits for their end.
Exits with 1 if there is none.

  --node-id       only the node with this node.id. It overrides --process-role
  --process-role  only nodes with exactly these process.roles: broker, controller, or broker,controller

Other arguments, such as those of the start, are ignored.
The environment variable SIGNAL names another signal than TERM. The script then does not wait.
END
}

WAIT_S=180

self=$0
[[ $self == /* ]] || self=./$self
while [ -h "$self" ]; do
  link=$(readlink "$self")
  if [[ $link == /* ]]; then self=$link; else self=${self%/*}/$link; fi
done
root=$(cd -P "${self%/*}/.." && pwd)
# shellcheck source=bin/launcher/server
. "$root/bin/launcher/server"

node_id=
roles=
# An argument that seems to choose nodes, but cannot be read.
unclear=
while [ $# -gt 0 ]; do
  argument=$1
  shift
  case $argument:${1:-} in
    --node-id:[0-9]* | --process-role:[bc]* | --override:?*)
      argument+="=$1"
      shift
      ;;
  esac
  case $argument in
    --node-id=?*) node_id=${argument#*=} ;;
    --process-role=?*) roles=$(sorted_roles "${argument#*=}") ;;
    -h | --help) usage; exit 0 ;;
    # Many service units repeat the arguments of the start here. Kafka ignores them, and all others.
    --override=* | -override=*) ;;
    -*node* | -*role* | node*=* | process*=*) unclear=$argument ;;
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
others=()
for process in $(process_ids); do
  if is_marked "$process"; then
    if is_chosen; then chosen+=("$process"); fi
  elif [[ $command_line =~ " -Dottla.plugins="(.*)"/plugins ".*"$MARK:" ]]; then
    others+=("process $process is a node of another installation; ${BASH_REMATCH[1]}/bin/kafka-server-stop.sh stops it")
  fi
done
if [ ${#chosen[@]} = 0 ]; then
  # Scripts look for these words of Kafka's.
  echo 'No kafka server to stop'
  for other in ${others[@]+"${others[@]}"}; do say "$other"; done
  exit 1
fi
if [ -n "$unclear" ] && [ ${#chosen[@]} -gt 1 ]; then
  wrong_use "$unclear is neither --node-id=ID nor --process-role=ROLES, and ${#chosen[@]} nodes would stop without it"
fi

signal=${SIGNAL:-TERM}
kill -s "$signal" "${chosen[@]}" || fail "cannot send the signal $signal; check its name, and run this as the broker's user"
[[ $signal =~ ^((SIG)?TERM|(sig)?term|15)$ ]] || exit 0

SECONDS=0
for process in "${chosen[@]}"; do
  while is_marked "$process"; do
    [ "$SECONDS" -lt "$WAIT_S" ] || fail "process $process still runs after $WAIT_S s; see its log, or use SIGNAL=KILL"
    sleep "$PAUSE_S"
  done
done
