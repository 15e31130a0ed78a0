"""Runs the cases of one client, and prints a line for each. Tabs separate the verdict, the feature and the reason."""

import json
import sys
import time
from collections.abc import Callable, Iterable
from typing import Any

WITHIN_S = 60


class Skipped(Exception):
    """Raised by a case that cannot be tried here, with the reason."""


def expect(expected: object, actual: object) -> None:
    if expected != actual:
        raise AssertionError(f"expected {expected!r}, got {actual!r}"[:250])


def soon(what: str, condition: Callable[[], Any]) -> Any:
    """Polls until the condition holds, and returns its value."""
    deadline = time.monotonic() + WITHIN_S
    while True:
        answer = condition()
        if answer:
            return answer
        if time.monotonic() > deadline:
            raise AssertionError(f"expected within {WITHIN_S} s: {what}")
        time.sleep(0.02)


def run(version: str, cases: Iterable[tuple[str, Callable[[], object]]]) -> None:
    print("VERSION", version, sep="\t", flush=True)
    for feature, case in cases:
        try:
            case()
            report("PASS", feature)
        except Skipped as skipped:
            report("SKIP", feature, str(skipped))
        except Exception as error:  # every exception of a client is a failed case
            report("FAIL", feature, f"{type(error).__name__}: {error}")
    print("END", flush=True)


def report(verdict: str, feature: str, why: str | None = None) -> None:
    parts = [verdict, feature]
    if why is not None:
        parts.append(" ".join(why.split())[:300])
    print("\t".join(parts), flush=True)


def bootstrap() -> str:
    return sys.argv[1]


def secure() -> dict[str, Any]:
    """The addresses of listeners with TLS or logins, and the files, user, password and token for them."""
    return json.loads(sys.argv[3])


def secure_topic(feature: str) -> str:
    """The name of a topic. With a certificate or login, it is one that only the right user may use."""
    created = name(feature.replace(" ", "-"))
    return created if feature == "TLS" else secure()["ownTopics"] + created


def name(what: str) -> str:
    """A unique name for a topic, group or client."""
    return f"{sys.argv[2]}-{what}"
