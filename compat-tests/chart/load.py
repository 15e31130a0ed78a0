"""A stock producer that writes all the time, and the check that all its records are there."""

import logging
import re
import threading

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, Message, Producer, TopicPartition

from control_plane import DEADLINE_S, Json

TOPIC = "orders"
PARTITIONS = 6


class Load(logging.Handler):
    def __init__(self, client: Json, pause_s: float = 0.02) -> None:
        super().__init__()
        self.client, self.pause_s = client, pause_s
        self.sent = self.acknowledged = 0
        # The number of a record, for each partition.
        self.last_acknowledged = [-1] * PARTITIONS
        self.refusals: list[object] = []
        logger = logging.Logger("producer")
        logger.addHandler(self)
        self.producer = Producer(client | {"enable.idempotence": True, "debug": "msg", "log_level": 7, "logger": logger})
        self.closing = threading.Event()
        self.thread = threading.Thread(target=self.write)
        self.thread.start()

    def emit(self, record: logging.LogRecord) -> None:
        """The producer retries a write that finds too few replicas. Only its log shows that refusal."""
        if re.search("in-sync replicas", record.getMessage()):
            self.refusals.append(record.getMessage())

    def write(self) -> None:
        while not self.closing.wait(self.pause_s):
            self.producer.produce(TOPIC, str(self.sent), partition=self.sent % PARTITIONS, on_delivery=self.delivered)
            self.sent += 1
            self.producer.poll(0)

    def delivered(self, error: KafkaError | None, record: Message) -> None:
        if error:
            self.refusals.append(error)
        else:
            self.acknowledged += 1
            self.last_acknowledged[record.partition()] = int(record.value())

    def stop(self) -> None:
        self.closing.set()
        self.thread.join()

    def check(self) -> None:
        """Ends the load. No write was refused, and each record is stored once and in order."""
        self.stop()
        self.producer.flush(DEADLINE_S)
        assert not self.refusals, self.refusals[:5]
        assert self.acknowledged == self.sent, f"{self.acknowledged} of {self.sent} records were acknowledged"
        for partition, numbers in enumerate(self.read()):
            assert numbers == list(range(partition, self.sent, PARTITIONS)), f"of {self.sent} records, {partition} has {numbers}"

    def read(self) -> list[list[int]]:
        consumer = Consumer(self.client | {"group.id": "check", "enable.auto.commit": False, "enable.partition.eof": True})
        consumer.assign([TopicPartition(TOPIC, partition, OFFSET_BEGINNING) for partition in range(PARTITIONS)])
        numbers: list[list[int]] = [[] for _ in range(PARTITIONS)]
        ended: set[int] = set()
        while len(ended) < PARTITIONS:
            record = consumer.poll(DEADLINE_S)
            assert record is not None, f"only the partitions {ended} could be read"
            if record.error():
                assert record.error().code() == KafkaError._PARTITION_EOF, record.error()
                ended.add(record.partition())
            else:
                numbers[record.partition()].append(int(record.value()))
        consumer.close()
        return numbers
