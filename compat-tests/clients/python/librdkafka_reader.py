"""The reader with librdkafka. ReaderProcess.java describes its input and output."""

import ctypes
import logging
import re
import sys
import zlib
from collections import Counter

from confluent_kafka import TIMESTAMP_LOG_APPEND_TIME, Consumer, Message, TopicPartition

UNREADABLE = "unreadable"
FETCHES_MAX = 5


class Fetches(logging.Handler):
    """Counts the responses with records for each offset. At some batches, librdkafka fetches for ever without an error."""

    def __init__(self) -> None:
        super().__init__()
        self.offset = -1
        self.counts: Counter[int] = Counter()

    def emit(self, record: logging.LogRecord) -> None:
        line = record.getMessage()
        if asked := re.search(r"Fetch topic .* at offset (\d+)", line):
            self.offset = int(asked[1])
        elif re.search(r"MessageSet size [1-9]", line):
            self.counts[self.offset] += 1


class Reader:
    """Reads one partition, with one batch in each response."""

    def __init__(self, bootstrap: str, topic: str, offset: int) -> None:
        self.topic = topic
        self.fetches = Fetches()
        logger = logging.Logger(topic)
        logger.addHandler(self.fetches)
        settings = {
            "bootstrap.servers": bootstrap,
            "group.id": "batches",
            "enable.auto.commit": False,
            "auto.offset.reset": "error",
            "isolation.level": "read_uncommitted",
            "check.crcs": True,
            "max.partition.fetch.bytes": 1,
            "fetch.error.backoff.ms": 1,
            "debug": "fetch,msg",
        }
        self.consumer = Consumer(settings, logger=logger)
        self.consumer.assign([TopicPartition(topic, 0, offset)])

    def read(self, first_offset: int, marker_offset: int) -> str:
        lines: list[str] = []
        while first_offset + len(lines) <= marker_offset:
            offset = first_offset + len(lines)
            message = self.consumer.poll(0.01)
            if message is None and self.fetches.counts[offset] <= FETCHES_MAX:
                continue
            if message is None or message.error() or message.offset() != offset:
                self.consumer.seek(TopicPartition(self.topic, 0, marker_offset + 1))
                return UNREADABLE
            lines.append(describe(message))
        return "records " + checksum("".join(lines).encode())


def describe(message: Message) -> str:
    kind, time = message.timestamp()
    fields = ["stamped" if kind == TIMESTAMP_LOG_APPEND_TIME else str(time), checksum(message.key()), checksum(message.value())]
    try:
        for key, value in message.headers() or []:
            fields += [checksum(key.encode()), checksum(value)]
            if value is None:
                # The binding 1.7 hands out None without counting the reference. Python would crash after some thousands.
                ctypes.pythonapi.Py_IncRef(ctypes.py_object(None))
    except (UnicodeError, SystemError):
        fields.append("a header's key is not UTF-8")
    return " ".join(fields) + "\n"


def checksum(data: bytes | None) -> str:
    return "null" if data is None else str(zlib.crc32(data))


def main() -> None:
    readers: dict[tuple[str, str], Reader] = {}
    for command in sys.stdin:
        bootstrap, topic, first_offset, marker_offset = command.split()
        if (bootstrap, topic) not in readers:
            readers[bootstrap, topic] = Reader(bootstrap, topic, int(first_offset))
        print(readers[bootstrap, topic].read(int(first_offset), int(marker_offset)), flush=True)


if __name__ == "__main__":
    main()
