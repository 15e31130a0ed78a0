"""The versions of confluent-kafka and of its librdkafka, as the matrix shows them."""

import confluent_kafka

# A build without optimization has the suffix -O0.
VERSION = f"{confluent_kafka.__version__} (librdkafka {confluent_kafka.libversion()[0].removesuffix('-O0')})"
