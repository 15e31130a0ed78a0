# A script keeps the cluster id in the log directory, and formats the directory itself.
version: "3"
services:
  kafka:
    image: confluentinc/cp-kafka:7.8.0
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
    volumes:
      - data:/var/lib/kafka/data
    command:
      - bash
      - -ec
      - |
        cd /var/lib/kafka/data
        test -s id || kafka-storage random-uuid > id
        /etc/confluent/docker/configure
        kafka-storage format --ignore-formatted -c /etc/kafka/kafka.properties -t "$$(cat id)"
        exec /etc/confluent/docker/launch
    healthcheck:
      test: ["CMD-SHELL", "nc localhost 9092 -z && nc -w 5 localhost 9092 < /dev/null"]
      interval: 5s
      timeout: 10s
      retries: 20
volumes:
  data:
