"""The command line of a client that exchanges batches with the others. ProgramPeer.java describes it."""

import sys
from collections.abc import Callable

# A key and a value.
Record = tuple[bytes, bytes]


def main(
    version: str,
    write_batch: Callable[[str, str, str, list[Record]], None],
    read: Callable[[str, str, int], list[tuple[int, Record]]],
) -> None:
    """Both functions get the broker's address and the topic first. `read` returns the records with their offsets."""
    match sys.argv[1:]:
        case ["version"]:
            print(version)
        case ["write", bootstrap, topic, codec]:
            fields = [line.split(b"\t") for line in sys.stdin.buffer.read().splitlines()]
            write_batch(bootstrap, topic, codec, [(key, value) for key, value in fields])
        case ["read", bootstrap, topic, count]:
            for offset, (key, value) in read(bootstrap, topic, int(count)):
                print(offset, key.decode(), value.decode(), sep="\t")
        case unknown:
            sys.exit(f"unknown arguments: {unknown}")
