"""Tries the features of aiokafka with a broker. A case changes only the settings that its feature needs."""

import asyncio
from collections.abc import Awaitable, Callable, Coroutine
from typing import Any

import aiokafka
from aiokafka import AIOKafkaConsumer, AIOKafkaProducer, ConsumerRecord, TopicPartition
from aiokafka.abc import AbstractTokenProvider
from aiokafka.admin import AIOKafkaAdminClient, NewPartitions, NewTopic
from aiokafka.admin.config_resource import ConfigResource, ConfigResourceType
from aiokafka.coordinator.assignors.range import RangePartitionAssignor
from aiokafka.coordinator.assignors.roundrobin import RoundRobinPartitionAssignor
from aiokafka.helpers import create_ssl_context

from cases import WITHIN_S, bootstrap, expect, name, run, secure, secure_topic

FIRST_MS = 1_700_000_000_000
SECURED = ("TLS", "mutual TLS", "SASL PLAIN", "SASL SCRAM", "SASL OAUTHBEARER")


class Admin(AIOKafkaAdminClient):
    """An admin client for `async with`."""

    def __init__(self) -> None:
        super().__init__(bootstrap_servers=bootstrap())

    async def __aenter__(self) -> "Admin":
        await self.start()
        return self

    async def __aexit__(self, *raised: object) -> None:
        await self.close()

    async def partition_count(self, of: str) -> int:
        """0 if the topic does not exist."""
        return sum(len(listed["partitions"]) for listed in await self.describe_topics() if listed["topic"] == of)

    async def config(self, of: str, key: str) -> str:
        (response,) = await self.describe_configs([ConfigResource(ConfigResourceType.TOPIC, of, {key: None})])
        return response.to_object()["resources"][0]["config_entries"][0]["config_value"]


class FixedToken(AbstractTokenProvider):
    async def token(self) -> str:
        return secure()["token"]


def producer(**settings: Any) -> AIOKafkaProducer:
    return AIOKafkaProducer(**{"bootstrap_servers": bootstrap(), **settings})


def consumer(*topics: str, **settings: Any) -> AIOKafkaConsumer:
    return AIOKafkaConsumer(*topics, **{"bootstrap_servers": bootstrap(), "auto_offset_reset": "earliest", **settings})


async def until(expected: object, actual: Callable[[], Awaitable[object]]) -> None:
    """Polls until the value is the expected one. The deadline of the case ends the wait."""
    while await actual() != expected:
        await asyncio.sleep(0.02)


async def topic(what: str, partitions: int = 1) -> str:
    created = name(what)
    async with Admin() as admin:
        await admin.create_topics([NewTopic(created, partitions, 1)])
        await until(partitions, lambda: admin.partition_count(created))
    return created


async def send(to: str, sent: list[str], **settings: Any) -> None:
    async with producer(**settings) as sender:
        await asyncio.gather(*[await sender.send(to, value.encode(), partition=0) for value in sent])


async def take(reader: AIOKafkaConsumer, count: int) -> list[ConsumerRecord]:
    return [await reader.getone() for _ in range(count)]


async def expect_next(reader: AIOKafkaConsumer, expected: list[str]) -> None:
    expect(expected, [record.value.decode() for record in await take(reader, len(expected))])


async def expect_values(of: str, expected: list[str], **settings: Any) -> None:
    async with consumer(of, **settings) as reader:
        await expect_next(reader, expected)


def values(count: int) -> list[str]:
    return [f"value {i} with a text that all values share" for i in range(count)]


async def continued(what: str, **settings: Any) -> None:
    """A second member continues behind the offset that a first member has committed when it stopped."""
    created = await topic(what)
    for value in ("one", "two"):
        await send(created, [value])
        await expect_values(created, [value], group_id=name(what), **settings)


async def produced(what: str, **settings: Any) -> None:
    created = await topic(what)
    await send(created, values(300), **settings)
    await expect_values(created, values(300))


async def acknowledged() -> None:
    created = await topic("acks")
    for count, acks in enumerate((0, 1, "all"), start=1):
        await send(created, values(count)[-1:], acks=acks)
        await expect_values(created, values(count))


async def headers() -> None:
    created = await topic("headers")
    sent = [("one", b"first"), ("one", b"second"), ("none", None)]
    async with producer() as sender, consumer(created) as reader:
        await sender.send_and_wait(created, b"value", headers=sent, timestamp_ms=FIRST_MS)
        record = await reader.getone()
    expect((sent, FIRST_MS), (list(record.headers), record.timestamp))


async def seek() -> None:
    partition = TopicPartition(await topic("seek"), 0)
    await send(partition.topic, values(20))
    async with consumer() as reader:
        reader.assign([partition])
        reader.seek(partition, 15)
        await expect_next(reader, values(20)[15:])
        expect({partition: 20}, await reader.end_offsets([partition]))


async def by_time() -> None:
    partition = TopicPartition(await topic("times"), 0)
    async with producer() as sender, consumer() as reader:
        for i in range(10):
            await sender.send_and_wait(partition.topic, b"value", timestamp_ms=FIRST_MS + i * 1000)
        expect(4, (await reader.offsets_for_times({partition: FIRST_MS + 3500}))[partition].offset)


async def pattern() -> None:
    await send(await topic("pattern-yes"), ["wanted"])
    async with consumer(group_id=name("pattern")) as reader:
        reader.subscribe(pattern=f"^{name('pattern-')}.*")
        await expect_next(reader, ["wanted"])


async def assigned(*members: AIOKafkaConsumer) -> list[int]:
    return [len(member.assignment()) for member in members]


async def rebalanced(assignor: Any) -> None:
    created = await topic(f"group-{assignor.name}", 4)
    settings = {"group_id": created, "partition_assignment_strategy": [assignor], "heartbeat_interval_ms": 200}
    async with consumer(created, **settings) as first:
        await until([4], lambda: assigned(first))
        async with consumer(created, **settings) as second:
            await until([2, 2], lambda: assigned(first, second))
        await until([4], lambda: assigned(first))
        await send(created, ["one"])
        await expect_next(first, ["one"])


async def transaction_committed() -> None:
    created = await topic("transaction-committed")
    async with producer(transactional_id=created) as sender, sender.transaction():
        await sender.send(created, b"one")
        await sender.send(created, b"two")
    await expect_values(created, ["one", "two"], isolation_level="read_committed")


async def transaction_aborted() -> None:
    created = await topic("transaction-aborted")
    async with producer(transactional_id=created) as sender:
        await sender.begin_transaction()
        await sender.send_and_wait(created, b"regretted")
        await sender.abort_transaction()
        async with sender.transaction():
            await sender.send(created, b"kept")
    await expect_values(created, ["kept"], isolation_level="read_committed")
    await expect_values(created, ["regretted", "kept"])


async def transaction_with_offsets() -> None:
    source, result = TopicPartition(await topic("transaction-source"), 0), await topic("transaction-result")
    group = name("transaction-group")
    await send(source.topic, ["one"])
    async with consumer(source.topic, group_id=group, enable_auto_commit=False) as reader:
        async with producer(transactional_id=result) as sender, sender.transaction():
            await sender.send(result, (await reader.getone()).value)
            await sender.send_offsets_to_transaction({source: 1}, group)
        await until(1, lambda: reader.committed(source))
    await expect_values(result, ["one"], isolation_level="read_committed")


async def secured(feature: str) -> None:
    given = secure()
    identity = given["identity"] if feature == "mutual TLS" else None
    context = create_ssl_context(cafile=given["ca"], certfile=identity, keyfile=identity)
    settings = {"bootstrap_servers": given[feature], "security_protocol": "SSL", "ssl_context": context}
    if feature.startswith("SASL"):
        settings.update(
            security_protocol="SASL_SSL",
            sasl_mechanism=feature.removeprefix("SASL ").replace("SCRAM", "SCRAM-SHA-256"),
            sasl_plain_username=given["user"],
            sasl_plain_password=given["password"],
            sasl_oauth_token_provider=FixedToken(),
        )
    created = secure_topic(feature)
    await send(created, ["one", "two"], **settings)
    await expect_values(created, ["one", "two"], **settings)


async def topics() -> None:
    created = await topic("deleted", 3)
    async with Admin() as admin:
        expect(True, created in await admin.list_topics())
        await admin.delete_topics([created])
        await until(0, lambda: admin.partition_count(created))


async def more_partitions() -> None:
    created = await topic("more-partitions")
    async with Admin() as admin:
        await admin.create_partitions({created: NewPartitions(3)})
        await until(3, lambda: admin.partition_count(created))


async def configs() -> None:
    created = await topic("configs")
    async with Admin() as admin:
        expect("delete", await admin.config(created, "cleanup.policy"))


async def altered_configs() -> None:
    created = await topic("altered-configs")
    async with Admin() as admin:
        await admin.alter_configs([ConfigResource(ConfigResourceType.TOPIC, created, {"retention.ms": "12345"})])
        await until("12345", lambda: admin.config(created, "retention.ms"))


async def groups() -> None:
    created = await topic("listed-group")
    async with consumer(created, group_id=created) as reader, Admin() as admin:
        await until([1], lambda: assigned(reader))
        expect(True, (created, "consumer") in await admin.list_consumer_groups())


def case(steps: Callable[..., Coroutine[Any, Any, None]], *arguments: Any, **settings: Any) -> Callable[[], None]:
    return lambda: asyncio.run(asyncio.wait_for(steps(*arguments, **settings), WITHIN_S))


run(
    aiokafka.__version__,
    [
        ("produce, consume in a group and commit, by its defaults", case(continued, "defaults")),
        ("produce, uncompressed", case(produced, "uncompressed")),
        ("produce, gzip", case(produced, "gzip", compression_type="gzip")),
        ("produce, snappy", case(produced, "snappy", compression_type="snappy")),
        ("produce, lz4", case(produced, "lz4", compression_type="lz4")),
        ("produce, zstd", case(produced, "zstd", compression_type="zstd")),
        ("produce with acks 0, 1 and all", case(acknowledged)),
        ("produce idempotently", case(produced, "idempotent", enable_idempotence=True)),
        ("headers and timestamps", case(headers)),
        ("transaction, committed", case(transaction_committed)),
        ("transaction, aborted", case(transaction_aborted)),
        ("transaction with offsets", case(transaction_with_offsets)),
        ("assign and seek", case(seek)),
        ("offsets by time", case(by_time)),
        ("subscribe to a pattern", case(pattern)),
        ("classic group, range", case(rebalanced, RangePartitionAssignor)),
        ("classic group, round robin", case(rebalanced, RoundRobinPartitionAssignor)),
        ("static member", case(continued, "static", group_instance_id="one")),
        *((feature, case(secured, feature)) for feature in SECURED),
        ("admin: create, list and delete topics", case(topics)),
        ("admin: add partitions", case(more_partitions)),
        ("admin: describe configs", case(configs)),
        ("admin: alter configs as a whole", case(altered_configs)),
        ("admin: list groups", case(groups)),
    ],
)
