#!/bin/bash
# Takes the steps by which a Kafka module of Testcontainers starts an image: start.sh MODULE HOST:PORT
# They are read from the sources of the modules for Go 0.44, Python 4.15 and .NET 4.12. Unlike there, a step that fails
# ends the container.
set -e
module=$1
outside=PLAINTEXT://$2
scripts=/etc/confluent/docker

export KAFKA_BROKER_ID=1 KAFKA_INTER_BROKER_LISTENER_NAME=BROKER KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS=0
export KAFKA_OFFSETS_TOPIC_{REPLICATION_FACTOR,NUM_PARTITIONS}=1
export KAFKA_LOG_FLUSH_INTERVAL_MESSAGES=9223372036854775807
export KAFKA_LISTENERS=PLAINTEXT://0.0.0.0:9093,BROKER://0.0.0.0:9092
export KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=BROKER:PLAINTEXT,PLAINTEXT:PLAINTEXT

add_controller_listener() {
  KAFKA_LISTENERS+=,CONTROLLER://$1:9094
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP+=,CONTROLLER:PLAINTEXT
  export KAFKA_NODE_ID=1 KAFKA_CONTROLLER_QUORUM_VOTERS=1@localhost:9094
}

use_kraft() {
  export KAFKA_PROCESS_ROLES=broker,controller KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER
}

use_zookeeper() {
  printf '%s\n' clientPort=2181 dataDir=/var/lib/zookeeper/data dataLogDir=/var/lib/zookeeper/log > zookeeper.properties
  zookeeper-server-start ./zookeeper.properties &
  export KAFKA_ZOOKEEPER_CONNECT=localhost:2181
}

format_in_configure() {
  sed -i /KAFKA_ZOOKEEPER_CONNECT/d $scripts/configure
  echo "kafka-storage format --ignore-formatted -t $1 -c /etc/kafka/kafka.properties" >> $scripts/configure
}

configure_and_launch() {
  . $scripts/bash-config
  export KAFKA_ADVERTISED_LISTENERS=$outside,BROKER://$1:9092
  $scripts/configure
  $scripts/launch
}

case $module in
  go)
    add_controller_listener 0.0.0.0
    use_kraft
    export KAFKA_REST_BOOTSTRAP_SERVERS=$KAFKA_LISTENERS KAFKA_TRANSACTION_STATE_LOG_{REPLICATION_FACTOR,MIN_ISR}=1
    format_in_configure '"$(kafka-storage random-uuid)"'
    echo > $scripts/ensure
    configure_and_launch "$HOSTNAME"
    ;;
  python-*)
    KAFKA_LOG_FLUSH_INTERVAL_MESSAGES=10000000
    if [ "$module" = python-kraft ]; then
      add_controller_listener 0.0.0.0
      use_kraft
      export CLUSTER_ID=MkU3OEVBNTcwNTJENDM2Qk
      format_in_configure $CLUSTER_ID
    else
      use_zookeeper
    fi
    address=$(hostname -i)
    configure_and_launch "$address"
    ;;
  dotnet-*)
    KAFKA_LISTENERS=PLAINTEXT://:9092,BROKER://:9093
    add_controller_listener ''
    export CLUSTER_ID=4L6g3nShT-eMCtK--X86sw KAFKA_TRANSACTION_STATE_LOG_{REPLICATION_FACTOR,MIN_ISR}=1
    address=$(hostname -i)
    # The comma at the end is the module's.
    export KAFKA_ADVERTISED_LISTENERS=$outside,BROKER://$address:9093,
    if [ "$module" = dotnet-apache ]; then
      use_kraft
      scripts=/etc/kafka/docker
    else
      echo > $scripts/ensure
      use_zookeeper
    fi
    exec $scripts/run
    ;;
esac
