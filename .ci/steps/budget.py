"""Fails if the recorded times of .ci/run exceed its budget, or if they lack a class of the full tier."""

import sys

import times
from ci import work
from junit import CHECKOUT
from suite import Suite

if __name__ == "__main__":
    holds, text = times.verdict(work(Suite(CHECKOUT)), times.read(CHECKOUT / times.TIMES))
    print(text)
    sys.exit(0 if holds else 1)
