# The steps of the image's start script, options for an older Java, and data below Kafka's own folder.
version: "3"
services:
  kafka:
    image: apache/kafka:3.9.0
    ports:
      - "127.0.0.1:${KAFKA_PORT:-9092}:9092"
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:${KAFKA_PORT:-9092}
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
      KAFKA_LOG_DIRS: /opt/kafka/records
      KAFKA_OPTS: -XX:-UseBiasedLocking -Djava.security.manager=allow
    command:
      - bash
      - -ec
      - |
        . /etc/kafka/docker/bash-config
        . /etc/kafka/docker/configureDefaults
        . /etc/kafka/docker/configure
        exec /__cacert_entrypoint.sh /etc/kafka/docker/launch
