"""Reads what Ottla has encoded with Confluent's deserializers. EncodedRecordsTest describes the arguments."""

import base64
import json
import random
import struct
import subprocess
import sys
import uuid
from collections.abc import Callable
from datetime import datetime, timedelta, timezone
from decimal import Decimal
from functools import cache
from pathlib import Path
from typing import Any

import httpx
from cases import WITHIN_S, soon
from confluent_kafka import Consumer, Message, Producer, TopicPartition
from confluent_kafka.schema_registry import SchemaRegistryClient, header_schema_id_serializer
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, json_format, message_factory

BOOTSTRAP, REGISTRY, CONSOLE, LAUNCHER, KIND, SEED = sys.argv[1:]
FOLDER = Path(__file__).parent.parent / "schemas/parcels"
FILES = {"key": "common/place", "value": "parcel"}
TOPIC = f"parcels-{KIND}-{SEED}"
COUNT = 100

# A key and a value, as an application has them.
Record = dict[str, Any]

chance = random.Random(int(SEED))
registry = SchemaRegistryClient({"url": REGISTRY})
pool = descriptor_pool.DescriptorPool()


def text() -> str:
    return "".join(chance.choices('az09 é€😀"\\{}[],:&+%\n\t\0\u2028', k=chance.randrange(8)))


def whole(bits: int) -> int:
    limit = 1 << (bits - 1)
    return chance.choice([0, -limit, limit - 1, chance.randrange(-limit, limit), chance.randrange(-200, 200)])


def some(make: Callable[[], Any]) -> list[Any]:
    return [make() for _ in range(chance.randrange(4))]


def place() -> dict[str, Any]:
    # The client refuses its own keys of up to five bytes, if a header names their schema.
    return {"town": "Port " + text(), "zip": whole(32)}


@cache
def classes() -> dict[str, Any]:
    command = [f"{sys.prefix}/bin/protoc", "--include_imports", "-o/dev/stdout", "parcel.proto"]
    files = descriptor_pb2.FileDescriptorSet.FromString(subprocess.check_output(command, cwd=FOLDER)).file
    found = message_factory.GetMessages(files, pool)
    return {"key": found["post.Place"], "value": found["post.Parcel"]}


def random_record() -> Record:
    value = {
        "serial": whole(64),
        "weight": chance.uniform(-1, 1) * 10 ** chance.randrange(-300, 300),
        "fragile": chance.random() < 0.5,
        "size": chance.choice(["SMALL", "LARGE"]),
        "route": some(place),
        "marks": {name: whole(64) for name in some(text)},
    }
    note = {"note": chance.choice([None, text(), whole(64), place()])}
    if KIND == "json":
        return {"key": place(), "value": value | note}
    sent = datetime(1970, 1, 1, tzinfo=timezone(timedelta(hours=chance.randrange(-9, 9)))) + timedelta(microseconds=whole(53))
    height = struct.unpack("f", struct.pack("f", chance.uniform(-1e9, 1e9)))[0]
    value |= {"height": height, "photo": chance.randbytes(chance.randrange(200)), "sent": sent}
    if KIND == "avsc":
        value |= {"seal": chance.randbytes(3), "price": Decimal(whole(72)).scaleb(-2), "due": sent.date(), "slot": sent.time()}
        return {"key": place(), "value": value | note | {"ticket": uuid.UUID(bytes=chance.randbytes(16))}}
    notes: list[dict[str, Any]] = [{}, {"note_text": text()}, {"note_number": chance.getrandbits(64)}]
    parcel = classes()["value"](**value, **chance.choice(notes), scans=some(lambda: whole(32)), label={"value": text()})
    parcel.delay.FromNanoseconds(whole(60))
    parcel.extra.update({"list": [None, True, text(), place()]})
    parcel.content.Pack(classes()["key"](**place()))
    return {"key": classes()["key"](**place()), "value": parcel}


def as_json(part: Any) -> str:
    if KIND == "proto":
        part = json_format.MessageToDict(part, preserving_proto_field_name=chance.random() < 0.5, descriptor_pool=pool)
    return json.dumps(
        part,
        default=lambda other: base64.b64encode(other).decode() if isinstance(other, bytes) else str(other),
        ensure_ascii=chance.random() < 0.5,
        indent=chance.choice([None, 2]),
    )


def ottla(*arguments: str, given: str = "") -> str:
    command = ["sh", LAUNCHER, *arguments, "--bootstrap-server", BOOTSTRAP, "--schema-registry", REGISTRY]
    return subprocess.check_output(command, input=given, encoding="utf-8", timeout=2 * WITHIN_S)


def by_command(records: list[Record]) -> None:
    lines = [f'{{"key": {as_json(record["key"])}, "value": {as_json(record["value"])}}}\n' for record in records]
    ottla("produce", "--encode", "--input", "records", "--topic", TOPIC, given="".join(lines))


def by_console(records: list[Record]) -> None:
    with httpx.Client(base_url=CONSOLE, headers={"X-Ottla-Console": "1"}, timeout=WITHIN_S, trust_env=False) as console:
        for record in records:
            query = {"encode": "true", "key": as_json(record["key"])}
            answer = console.post(f"/api/topics/{TOPIC}/messages", params=query, content=as_json(record["value"]))
            assert answer.is_success, answer.text


def by_client(records: list[Record]) -> None:
    """Names the schemas by GUIDs in headers, which neither of the other writers does."""
    settings = {"auto.register.schemas": False, "use.latest.version": True, "schema.id.serializer": header_schema_id_serializer}
    serializers = {}
    for part in FILES:
        if KIND == "proto":
            serializers[part] = ProtobufSerializer(classes()[part], registry, settings)
        else:
            schema = registry.get_latest_version(f"{TOPIC}-{part}").schema
            serializers[part] = AvroSerializer(registry, schema, conf=settings) if KIND == "avsc" else JSONSerializer(schema, registry, conf=settings)
    producer = Producer({"bootstrap.servers": BOOTSTRAP})
    for record in records:
        headers = [("trace", chance.randbytes(4))]
        parts = {part: serializers[part](record[part], SerializationContext(TOPIC, part, headers)) for part in FILES}
        producer.produce(TOPIC, **parts, headers=headers)
    assert producer.flush(WITHIN_S) == 0


@cache
def deserializer(part: str) -> Any:
    if KIND == "proto":
        return ProtobufDeserializer(classes()[part], {}, SchemaRegistryClient({"url": REGISTRY}))
    return AvroDeserializer(registry) if KIND == "avsc" else JSONDeserializer(None, schema_registry_client=registry)


def read(consumer: Consumer, records: list[Record], writer: str) -> list[Message]:
    """Checks that the topic goes on with these records."""
    messages = [soon(f"a record {writer}", lambda: consumer.consume(1, 0.2))[0] for _ in records]
    for message, record in zip(messages, records, strict=True):
        for part, raw in (("key", message.key()), ("value", message.value())):
            found = deserializer(part)(raw, SerializationContext(TOPIC, part, message.headers()))
            assert found == record[part], f"{writer}, offset {message.offset()}: {found!r} is not {record[part]!r}"
    return messages


def main() -> None:
    for part, file in FILES.items():
        ottla("schemas", "register", f"{TOPIC}-{part}", str(FOLDER / f"{file}.{KIND}"))
    written = {write: [random_record() for _ in range(COUNT)] for write in (by_command, by_console, by_client)}
    for write, records in written.items():
        write(records)
    every = [record for records in written.values() for record in records]
    printed = ottla("consume", "--decode", "--topic", TOPIC, "--partition", "0", "--offset", "0", "--max-messages", str(len(every)))
    assert all({"key", "value"} <= json.loads(line).keys() for line in printed.split("\n")[:-1]), "a record was not decoded"
    ottla("produce", "--encode", "--topic", TOPIC, given=printed)

    consumer = Consumer({"bootstrap.servers": BOOTSTRAP, "group.id": TOPIC, "enable.auto.commit": False})
    consumer.assign([TopicPartition(TOPIC, 0, 0)])
    originals = [message for write, records in written.items() for message in read(consumer, records, write.__name__)]
    for original, copy in zip(originals, read(consumer, every, "produced again"), strict=True):
        assert original.headers() == copy.headers(), f"offset {copy.offset()} has other headers"
        # JSON has many spellings of one key.
        assert KIND == "json" or original.key() == copy.key(), f"the key at offset {copy.offset()} has other bytes"
    consumer.close()
    print(f"read {2 * len(every)} records")


main()
