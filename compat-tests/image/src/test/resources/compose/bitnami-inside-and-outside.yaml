# Other containers use kafka:9092, and programs on the host another port.
services:
  kafka:
    image: bitnami/kafka:3.4
    container_name: ${COMPOSE_PROJECT_NAME:-shop}-kafka
    ports:
      - "127.0.0.1:${KAFKA_PORT:-9094}:9094"
    environment:
      - KAFKA_ENABLE_KRAFT=yes
      - KAFKA_KRAFT_CLUSTER_ID=abcdefghijklmnopqrstuv
      - KAFKA_BROKER_ID=1
      - KAFKA_CFG_NODE_ID=1
      - KAFKA_CFG_PROCESS_ROLES=broker,controller
      - KAFKA_CFG_CONTROLLER_LISTENER_NAMES=CONTROLLER
      - KAFKA_CFG_LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093,EXTERNAL://:9094
      - KAFKA_CFG_ADVERTISED_LISTENERS=PLAINTEXT://kafka:9092,EXTERNAL://localhost:${KAFKA_PORT:-9094}
      - KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP=CONTROLLER:PLAINTEXT,EXTERNAL:PLAINTEXT,PLAINTEXT:PLAINTEXT
      - KAFKA_CFG_CONTROLLER_QUORUM_VOTERS=1@127.0.0.1:9093
      - ALLOW_PLAINTEXT_LISTENER=yes
      - BITNAMI_DEBUG=yes
    volumes:
      - kafka_data:/bitnami/kafka
    healthcheck:
      test: /opt/bitnami/kafka/bin/kafka-topics.sh --list --bootstrap-server kafka:9092

  provisioning:
    image: bitnami/kafka:3.4
    depends_on: [kafka]
    command: >
      bash -c "sleep 1 &&
      /opt/bitnami/kafka/bin/kafka-topics.sh --create --if-not-exists --topic made-by-compose --replication-factor 1 --partitions 3
      --bootstrap-server kafka:9092"

volumes:
  kafka_data:
