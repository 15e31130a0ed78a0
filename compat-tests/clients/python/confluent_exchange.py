"""Writes and reads large batches with confluent-kafka, and so with librdkafka."""

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

from confluent_version import VERSION
from exchange import Record, main


def write_batch(bootstrap: str, topic: str, codec: str, records: list[Record]) -> None:
    producer = Producer({"bootstrap.servers": bootstrap, "compression.type": codec, "linger.ms": 60_000})
    # Records that wait for metadata reach their partition one by one, and the flush may send the first ones alone.
    producer.list_topics(topic)
    errors = []
    for key, value in records:
        producer.produce(topic, value, key, on_delivery=lambda error, _: errors.append(error))
    producer.flush()
    if any(errors):
        raise KafkaException(next(filter(None, errors)))


def read(bootstrap: str, topic: str, count: int) -> list[tuple[int, Record]]:
    consumer = Consumer({"bootstrap.servers": bootstrap, "group.id": f"{topic}-confluent"})
    consumer.assign([TopicPartition(topic, 0, 0)])
    records: list[tuple[int, Record]] = []
    while len(records) < count:
        message = consumer.poll()
        if message.error():
            raise KafkaException(message.error())
        records.append((message.offset(), (message.key(), message.value())))
    consumer.close()
    return records


main(VERSION, write_batch, read)
