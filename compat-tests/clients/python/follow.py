"""follow.py LIBRARY BOOTSTRAP TOPIC: prints the offset of each record of partition 0, without end.

Each interpreter has only some of the libraries, so each function imports its own.
"""

import asyncio
import sys


def with_confluent_kafka(bootstrap: str, topic: str) -> None:
    from confluent_kafka import Consumer, TopicPartition

    consumer = Consumer({"bootstrap.servers": bootstrap, "group.id": topic})
    consumer.assign([TopicPartition(topic, 0, 0)])
    while True:
        message = consumer.poll(1)
        if message is not None and not message.error():
            print(message.offset(), flush=True)


def with_kafka_python(bootstrap: str, topic: str) -> None:
    from kafka import KafkaConsumer

    # By default, it gives up if its first request takes two seconds, as it may while all clients start.
    consumer = KafkaConsumer(topic, bootstrap_servers=bootstrap, auto_offset_reset="earliest", api_version_auto_timeout_ms=30_000)
    for record in consumer:
        print(record.offset, flush=True)


async def with_aiokafka(bootstrap: str, topic: str) -> None:
    from aiokafka import AIOKafkaConsumer

    async with AIOKafkaConsumer(topic, bootstrap_servers=bootstrap, auto_offset_reset="earliest") as consumer:
        async for record in consumer:
            print(record.offset, flush=True)


match sys.argv[1:]:
    case ["confluent-kafka", bootstrap, topic]:
        with_confluent_kafka(bootstrap, topic)
    case ["kafka-python", bootstrap, topic]:
        with_kafka_python(bootstrap, topic)
    case ["aiokafka", bootstrap, topic]:
        asyncio.run(with_aiokafka(bootstrap, topic))
    case unknown:
        sys.exit(f"unknown arguments: {unknown}")
