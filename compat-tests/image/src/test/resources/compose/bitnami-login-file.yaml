# A mounted login file that no option names, and the image's own entry point.
version: "3"
services:
  kafka:
    image: bitnami/kafka:3.9
    ports:
      - "127.0.0.1:${KAFKA_PORT:-9092}:9092"
    environment:
      KAFKA_CFG_NODE_ID: 1
      KAFKA_CFG_PROCESS_ROLES: broker,controller
      KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
      KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CFG_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093,SASL_PLAINTEXT://:9094
      KAFKA_CFG_ADVERTISED_LISTENERS: PLAINTEXT://localhost:${KAFKA_PORT:-9092},SASL_PLAINTEXT://kafka:9094
      KAFKA_CFG_SASL_ENABLED_MECHANISMS: PLAIN
    volumes:
      - ./kafka_jaas.conf:/bitnami/kafka/config/kafka_jaas.conf
    command: /opt/bitnami/scripts/kafka/entrypoint.sh /run.sh
