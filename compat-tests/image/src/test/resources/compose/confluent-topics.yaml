# A second service waits for the broker and creates the topics of an application.
services:
  kafka:
    image: confluentinc/cp-kafka:7.6.1
    ports:
      - "127.0.0.1:${KAFKA_PORT:-29092}:29092"
    environment:
      CLUSTER_ID: 'ciWo7IWazngRchmPES6q5A=='
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
      KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:9092,CONTROLLER://0.0.0.0:9093,PLAINTEXT_HOST://0.0.0.0:29092
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092,PLAINTEXT_HOST://localhost:${KAFKA_PORT:-29092}
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: "true"
    healthcheck:
      test: nc -zv localhost 9092 || exit -1
      interval: 5s
      timeout: 10s
      retries: 10

  init-kafka:
    image: confluentinc/cp-kafka:7.6.1
    depends_on:
      - kafka
    entrypoint: ["/bin/sh", "-c"]
    command: |
      "
      cub kafka-ready -b kafka:9092 1 120
      kafka-topics --bootstrap-server kafka:9092 --create --if-not-exists --topic orders --partitions 2 --replication-factor 1
      kafka-topics --bootstrap-server kafka:9092 --create --if-not-exists --topic made-by-compose --partitions 3
      kafka-configs --bootstrap-server kafka:9092 --alter --entity-type topics --entity-name orders --add-config retention.ms=3600000
      kafka-topics --bootstrap-server kafka:9092 --list
      "
