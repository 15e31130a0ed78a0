"""Tries Confluent's serializers with the schema registry. SchemaClientsTest describes the arguments."""

import subprocess
import sys
import uuid
from collections.abc import Callable
from functools import cache, partial
from pathlib import Path
from typing import Any

import confluent_kafka
from cases import WITHIN_S, bootstrap, expect, name, run, soon
from confluent_kafka import Consumer, Message, Producer, TopicPartition
from confluent_kafka.schema_registry import Schema, SchemaReference, SchemaRegistryClient, header_schema_id_serializer
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.error import SchemaRegistryError
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, json_format, message_factory

URL, WRITERS = sys.argv[3], sys.argv[4:]
SAMPLES = Path(__file__).parent.parent / "schemas/samples"
ENDINGS = {"AVRO": "avsc", "PROTOBUF": "proto", "JSON": "json"}
CUSTOMERS = {"AVRO": "shop.Customer", "PROTOBUF": "customer.proto", "JSON": "customer.json"}

Order = dict[str, Any]
ORDER: Order = {"item": "pears", "count": 3, "customer": {"name": "Ada"}}
NOTED: Order = {**ORDER, "note": "ripe"}

producer = Producer({"bootstrap.servers": bootstrap()})


def registry() -> SchemaRegistryClient:
    """A new client, so that each answer comes from the registry instead of a cache."""
    return SchemaRegistryClient({"url": URL})


def as_text(kind: str, sample: str) -> Schema:
    """Registers the schema of a customer, and returns a sample that refers to it."""
    customer, order = ((SAMPLES / f"{file}.{ENDINGS[kind]}").read_text() for file in ("customer", sample))
    registry().register_schema(CUSTOMERS[kind], Schema(customer, kind))
    return Schema(order, kind, [SchemaReference(CUSTOMERS[kind], CUSTOMERS[kind], 1)])


@cache
def message_class(sample: str) -> Any:
    command = [f"{sys.prefix}/bin/protoc", "--include_imports", "-o/dev/stdout", f"{sample}.proto"]
    files = descriptor_pb2.FileDescriptorSet.FromString(subprocess.check_output(command, cwd=SAMPLES)).file
    # The classes that protoc generates for Python lack these names.
    for field in (field for file in files for message in file.message_type for field in message.field):
        field.ClearField("json_name")
    return message_factory.GetMessages(files)["shop.Order"]


def write(kind: str, topic: str, sample: str, order: Order, settings: dict[str, Any] | None = None) -> None:
    context = SerializationContext(topic, MessageField.VALUE, [])
    if kind == "AVRO":
        value = AvroSerializer(registry(), as_text(kind, sample), conf=settings)(order, context)
    elif kind == "JSON":
        value = JSONSerializer(as_text(kind, sample), registry(), conf=settings)(order, context)
    else:
        made = message_class(sample)
        value = ProtobufSerializer(made, registry(), settings)(made(**order), context)
    producer.produce(topic, value, headers=context.headers)
    expect(0, producer.flush(WITHIN_S))


def records(topic: str, count: int) -> list[Message]:
    consumer = Consumer({"bootstrap.servers": bootstrap(), "group.id": name("reader"), "enable.auto.commit": False})
    try:
        consumer.assign([TopicPartition(topic, 0, 0)])
        return [soon(f"a record in {topic}", lambda: consumer.consume(1, 0.2))[0] for _ in range(count)]
    finally:
        consumer.close()


def decode(kind: str, record: Message) -> Order:
    context = SerializationContext(record.topic(), MessageField.VALUE, record.headers())
    if kind == "AVRO":
        return AvroDeserializer(registry())(record.value(), context)
    if kind == "JSON":
        return JSONDeserializer(None, schema_registry_client=registry())(record.value(), context)
    return json_format.MessageToDict(ProtobufDeserializer(message_class("second"), {}, registry())(record.value(), context))


def read(kind: str, topic: str, count: int = 1) -> list[Order]:
    return [decode(kind, record) for record in records(topic, count)]


def latest(topic: str) -> Any:
    return registry().get_latest_version(f"{topic}-value")


def id_in_prefix(kind: str) -> None:
    topic = name(kind)
    write(kind, topic, "first", ORDER)
    expect(b"\0" + latest(topic).schema_id.to_bytes(4), records(topic, 1)[0].value()[:5])
    expect([CUSTOMERS[kind]], [reference.name for reference in latest(topic).schema.references])
    expect([ORDER], read(kind, topic))


def guid_in_header(kind: str) -> None:
    topic = name(f"{kind}-header")
    write(kind, topic, "first", ORDER, {"schema.id.serializer": header_schema_id_serializer})
    expect(b"\1" + uuid.UUID(latest(topic).guid).bytes, dict(records(topic, 1)[0].headers())["__value_schema_id"][:17])
    expect([ORDER], read(kind, topic))


def evolve(kind: str) -> None:
    topic = name(f"{kind}-evolve")
    write(kind, topic, "first", ORDER)
    write(kind, topic, "second", NOTED)
    expect(2, latest(topic).version)
    expect([ORDER, NOTED], read(kind, topic, 2))


def refusal(kind: str) -> None:
    topic = name(f"{kind}-refusal")
    write(kind, topic, "first", ORDER)
    try:
        write(kind, topic, "broken", {**ORDER, "count": "three"})
    except SchemaRegistryError as refused:
        expect((409, True), (refused.http_status_code, "count" in refused.error_message))
    expect(1, latest(topic).version)


def latest_version(kind: str) -> None:
    topic = name(f"{kind}-latest")
    ids = [registry().register_schema(f"{topic}-value", as_text(kind, sample)) for sample in ("first", "second")]
    write(kind, topic, "first", NOTED if kind == "AVRO" else ORDER, {"auto.register.schemas": False, "use.latest.version": True})
    expect(ids[1].to_bytes(4), records(topic, 1)[0].value()[1:5])
    expect([NOTED if kind == "AVRO" else ORDER], read(kind, topic))


def normalise(kind: str) -> None:
    for is_normalised, versions in ((False, 2), (True, 1)):
        topic = name(f"{kind}-normalised-{is_normalised}")
        for sample in ("first", "reordered"):
            write(kind, topic, sample, ORDER, {"normalize.schemas": is_normalised})
        expect(versions, latest(topic).version)


def same_as_text(kind: str) -> None:
    topic = name(f"{kind}-same")
    write(kind, topic, "first", ORDER)
    text = registry().register_schema_full_response(name(f"{kind}-text"), as_text(kind, "first"))
    expect((text.schema_id, text.guid), (latest(topic).schema_id, latest(topic).guid))


def read_others(kind: str) -> None:
    # Java's client has only Avro, and is older than GUIDs.
    topics = [f"{writer}-{kind}{end}" for writer in WRITERS if writer != "JAVA" for end in ("", "-header")]
    for topic in [*topics, "JAVA-AVRO"] if kind == "AVRO" else topics:
        expect([ORDER], read(kind, topic))


OWN: dict[str, Callable[[str], None]] = {
    "references, and the id in the prefix": id_in_prefix,
    "the GUID in a header": guid_in_header,
    "a compatible version": evolve,
    "a refused version": refusal,
    "the latest version": latest_version,
    "normalising": normalise,
}
chosen: dict[str, Callable[[str], None]] = {"records of the other clients": read_others} if WRITERS else OWN
cases = [(f"{kind}: {feature}", partial(case, kind)) for kind in ENDINGS for feature, case in chosen.items()]
if not WRITERS:
    cases.append(("PROTOBUF: one id and GUID for descriptor and text", partial(same_as_text, "PROTOBUF")))
run(confluent_kafka.__version__, cases)
