#!/bin/bash
# Takes the arguments and variables of Kafka's script with this name, and runs 'ottla start' with them.
set -eu
# Kafka's script also works as 'sh kafka-server-start.sh'.
[ -n "${BASH_VERSION:-}" ] || exec bash "$0" "$@"

usage() {
  cat << 'END'
Usage: kafka-server-start.sh [-daemon] FILE [--override KEY=VALUE]...

Starts Ottla with the settings of FILE, a server.properties. kafka-server-stop.sh stops it.

  -daemon     runs it in the background, with its output in LOG_DIR/kafkaServer.out
  --override  replaces a setting of the file

Environment variables, besides those of 'ottla --help':
  LOG_DIR     the folder for server.log and kafka-authorizer.log; "logs" in the installation by default
  JMX_PORT    a port for JMX, without logins or TLS. Other machines reach it only with KAFKA_JMX_OPTS or OTTLA_REMOTE_JMX=true
  CLASSPATH   jars with plug-ins
  EXTRA_ARGS  -daemon, -loggc, -name NAME, and options for the JVM
  KAFKA_HEAP_OPTS, KAFKA_JVM_PERFORMANCE_OPTS, KAFKA_GC_LOG_OPTS, KAFKA_JMX_OPTS, KAFKA_LOG4J_OPTS, KAFKA_OPTS
              options for the JVM
  KAFKA_DEBUG opens JAVA_DEBUG_PORT (5005) for a debugger
END
}

self=$0
[[ $self == /* ]] || self=./$self
while [ -h "$self" ]; do
  link=$(readlink "$self")
  if [[ $link == /* ]]; then self=$link; else self=${self%/*}/$link; fi
done
root=$(cd -P "${self%/*}/.." && pwd)
# shellcheck source=bin/launcher/server
. "$root/bin/launcher/server"
# shellcheck source=bin/launcher/settings
. "$root/bin/launcher/settings"
# shellcheck source=bin/launcher/jmx
. "$root/bin/launcher/jmx"

# Variables with options are split at blanks. A star in them, as in -Xlog:gc*, is no pattern for files.
set -f

# --- arguments --------------------------------------------------------------------------------------------------------

daemon=no
[ "${DAEMON_MODE:-}" != true ] || daemon=yes
config=
overrides=()

# Prints the name of a wrong argument. After an override, it may be the rest of a secret with a blank.
shown() {
  if [ ${#overrides[@]} = 0 ] || [[ $1 =~ ^(--[a-z-]+$|[a-z0-9_-]+(\.[a-z0-9_-]+)+=) ]]; then
    printf '%s' "${1%%=*}"
  else
    printf '[hidden]'
  fi
}

while [ $# -gt 0 ]; do
  case $1 in
    -daemon) daemon=yes ;;
    --override=* | -override=*) overrides+=("${1#*=}") ;;
    --override | -override)
      [ $# -ge 2 ] || wrong_use "$1 needs a setting, such as node.id=1"
      overrides+=("$2")
      shift
      ;;
    -h | --help) usage; exit 0 ;;
    --version) exec sh "$root/bin/ottla" --version ;;
    # Kafka takes these after the file, without effect.
    -- | -version) ;;
    -*) wrong_use "there is no option $(shown "$1")" ;;
    *)
      [ -z "$config" ] || wrong_use "$(shown "$1") follows the file $config; write --override before each setting"
      config=$1
      ;;
  esac
  shift
done
[ -n "$config" ] || wrong_use 'name the file with the settings, such as config/server.properties'
[ -r "$config" ] || wrong_use "$config is missing, or this user may not read it"

name=kafkaServer
log_gc=no
[ "${GC_LOG_ENABLED:-}" != true ] || log_gc=yes
extra_options=
# shellcheck disable=SC2086
set -- ${EXTRA_ARGS:-}
while [ $# -gt 0 ]; do
  case $1 in
    -daemon) daemon=yes ;;
    -loggc) log_gc=yes ;;
    -name)
      [ $# -ge 2 ] || wrong_use '-name in EXTRA_ARGS needs a name'
      name=$2
      shift
      ;;
    *) extra_options+=" $1" ;;
  esac
  shift
done

JMX_PORT=$(bare "${JMX_PORT:-}")
[[ $JMX_PORT != *[!0-9]* ]] || wrong_use "JMX_PORT=$JMX_PORT is not the number of a port"

debugger=
if [ -n "${KAFKA_DEBUG:-}" ]; then
  debugger=-agentlib:jdwp=transport=dt_socket,server=y,suspend=${DEBUG_SUSPEND_FLAG:-n},address=${JAVA_DEBUG_PORT:-5005}
  debugger=${JAVA_DEBUG_OPTS:-$debugger}
fi

# --- the command, and the node's mark for kafka-server-stop.sh --------------------------------------------------------

start=(sh "$root/bin/ottla" kafka.Kafka "$config")
# A pipe can be read only once, so it is left to the broker.
[ ! -f "$config" ] || read_settings "$config"
for override in ${overrides[@]+"${overrides[@]}"}; do
  [ -n "$override" ] || continue
  # For Kafka, a key alone has an empty value.
  [[ $override == *=* ]] || override+='='
  start+=(--override "$override")
  settings+=("$override")
done

node_id=$(setting_in_file node.id NODE_ID)
node_id=${node_id:-$(setting_in_file broker.id BROKER_ID)}
node_id=${node_id:-1}
roles=$(setting_in_file process.roles PROCESS_ROLES)
roles=$(sorted_roles "${roles:-broker,controller}")
# Only the broker knows the value of a variable such as ${env:ID}.
[[ $node_id != *[!0-9]* ]] || node_id=
[[ $roles != *[!a-z,]* ]] || roles=

# --- log files --------------------------------------------------------------------------------------------------------

given_folder=${LOG_DIR:-${OTTLA_LOG_DIR:-}}
log4j_file=
for word in ${KAFKA_LOG4J_OPTS:-} ${KAFKA_OPTS:-}; do
  case $word in
    -Dkafka.logs.dir=?*) given_folder=${word#*=} ;;
    -Dlog4j*.configuration*=?*) log4j_file=${word#*=} ;;
  esac
done
[ -z "$log4j_file" ] || say "$log4j_file is not read, since Ottla has no Log4j; set LOG_DIR and OTTLA_LOG_LEVEL instead"

logs=${given_folder:-$root/logs}
if ! (umask 077 && mkdir -p "$logs") 2> /dev/null || [ ! -w "$logs" ]; then
  [ -z "$given_folder" ] || fail "cannot write log files to $logs; give that folder to this user, or change LOG_DIR"
  say "logging to standard output only, since this user cannot write to $logs; LOG_DIR names another folder"
  logs=
fi
export OTTLA_LOG_DIR=$logs

# The path may have blanks, at which OTTLA_OPTS would be split.
if [ "$log_gc" = yes ] && [ -z "${KAFKA_GC_LOG_OPTS:-}" ]; then
  export OTTLA_GC_LOG=${logs:+$logs/$name-gc.log}
fi

# --- the start --------------------------------------------------------------------------------------------------------

# The options were written for Kafka's Java, which may be older than Ottla's. Java would refuse those that it has
# dropped since then, such as -XX:-UseBiasedLocking. Of two options that disagree, the later one counts.
# jps and jcmd list only a JVM with performance counters.
options="$MARK:$folders:$node_id:$roles -XX:+IgnoreUnrecognizedVMOptions -XX:+UsePerfData"
for word in ${KAFKA_HEAP_OPTS:-} ${KAFKA_JVM_PERFORMANCE_OPTS:-} ${KAFKA_GC_LOG_OPTS:-} $(jmx_options) \
  ${KAFKA_LOG4J_OPTS:-} $debugger ${KAFKA_OPTS:-} $extra_options ${OTTLA_OPTS:-}; do
  # Kafka 3 needs this option on some versions of Java. Java 24 and later refuse it.
  [ "$word" = -Djava.security.manager=allow ] || options+=" $word"
done
export OTTLA_OPTS=$options
# The options have the port now.
unset JMX_PORT OTTLA_REMOTE_JMX

[ "$daemon" = yes ] || exec "${start[@]}"

# The broker inherits this, and outlives the terminal.
trap '' HUP
output=${logs:+$logs/$name.out}
if [ -n "$output" ]; then
  # Emptied first, and then appended to, so that logrotate's "copytruncate" works.
  # It has the lines of the log, and so gets the rights of a log file: the group's only if the folder is shared with it.
  [ -n "$(find -H "$logs" -prune \( -perm -040 ! -perm -004 -o -perm -020 ! -perm -002 \))" ] && closed=o= || closed=go=
  : > "$output"
  chmod "$closed" "$output" 2> /dev/null || :
  "${start[@]}" < /dev/null >> "$output" 2>&1 &
else
  "${start[@]}" < /dev/null &
fi
broker=$!

# Returns when the launcher has become the JVM. From then on, the stop script finds it, and so does systemd, for which it
# has to be the service's only process.
until is_marked "$broker"; do
  if ! kill -0 "$broker" 2> /dev/null; then
    [ -z "$output" ] || cat "$output" >&2
    wait "$broker"
    exit
  fi
  sleep "$PAUSE_S"
done
