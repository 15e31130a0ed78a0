"""Writes and reads large batches with aiokafka."""

import asyncio

import aiokafka

from exchange import Record, main


async def write_batch(bootstrap: str, topic: str, codec: str, records: list[Record]) -> None:
    compression = None if codec == "none" else codec
    producer = aiokafka.AIOKafkaProducer(bootstrap_servers=bootstrap, compression_type=compression, max_batch_size=1_000_000)
    async with producer:
        batch = producer.create_batch()
        for key, value in records:
            batch.append(key=key, value=value, timestamp=None)
        acknowledged = await producer.send_batch(batch, topic, partition=0)
        await acknowledged


async def read(bootstrap: str, topic: str, count: int) -> list[tuple[int, Record]]:
    async with aiokafka.AIOKafkaConsumer(topic, bootstrap_servers=bootstrap, auto_offset_reset="earliest") as consumer:
        records = [await consumer.getone() for _ in range(count)]
    return [(record.offset, (record.key, record.value)) for record in records]


main(
    aiokafka.__version__,
    lambda *arguments: asyncio.run(write_batch(*arguments)),
    lambda *arguments: asyncio.run(read(*arguments)),
)
