"""Finds two bugs of a shop, by Ottla's control over HTTP. The script 'run' starts a broker for these tests."""
import json
import os
import unittest
from collections.abc import Callable
from typing import Any
from urllib.request import ProxyHandler, Request, build_opener

from confluent_kafka import Producer

BROKER = os.environ.get("BROKER", "localhost:9092")
CONTROL = os.environ.get("CONTROL", "http://localhost:9406")


def control(path: str, body: object = None) -> Any:
    """Sends a POST request if there is a body, and otherwise a GET request."""
    data = None if body is None else json.dumps(body).encode()
    request = Request(CONTROL + path, data, {"Content-Type": "application/json"})
    with build_opener(ProxyHandler({})).open(request) as answer:
        return json.load(answer)


def buggy_pay(order: str) -> bool:
    """By default, this producer is not idempotent. And flush() counts a refused record as done."""
    producer = Producer({"bootstrap.servers": BROKER})
    producer.produce("payments", key=order, value="25 EUR")
    return producer.flush(60) == 0


def mended_pay(order: str) -> bool:
    stored: list[bool] = []
    producer = Producer({"bootstrap.servers": BROKER, "enable.idempotence": True})
    producer.produce("payments", key=order, value="25 EUR", on_delivery=lambda error, _: stored.append(error is None))
    producer.flush(60)
    return stored == [True]


def outcome(pay: Callable[[str], bool], fault: dict[str, str]) -> tuple[bool, int]:
    """Returns whether the shop believes that it has paid, and how often it has."""
    control("/reset", {})
    added = control("/faults", {"api": "Produce", "topic": "payments", "times": 1, **fault})
    believes = pay("order-7")
    control(f"/faults/{added['id']}/awaitHit", {})
    return believes, len(control("/topics/payments/records")["records"])


class PaymentsTest(unittest.TestCase):
    LOST = {"do": "loseAnswer"}
    REFUSED = {"do": "fail", "error": "TOPIC_AUTHORIZATION_FAILED"}

    def test_the_buggy_shop_pays_twice(self) -> None:
        self.assertEqual(outcome(buggy_pay, self.LOST), (True, 2))

    def test_the_mended_shop_pays_once(self) -> None:
        self.assertEqual(outcome(mended_pay, self.LOST), (True, 1))

    def test_the_buggy_shop_overlooks_a_refusal(self) -> None:
        self.assertEqual(outcome(buggy_pay, self.REFUSED), (True, 0))

    def test_the_mended_shop_notices_a_refusal(self) -> None:
        self.assertEqual(outcome(mended_pay, self.REFUSED), (False, 0))


if __name__ == "__main__":
    unittest.main()
