"""Runs tests of the built modules on Java for Windows, under Wine.

    wine.py MODULE:CHOICE...
"""

import subprocess
import sys
from tempfile import NamedTemporaryFile

from junit import CHECKOUT, class_path


def main(arguments: list[str]) -> int:
    modules, choices = zip(*(argument.split(":") for argument in arguments), strict=True)
    # Wine's drive Z is the root folder.
    entries = dict.fromkeys(f"Z:{entry}" for module in modules for entry in class_path(module).split(":"))
    # The class path may be too long for a command line of Windows.
    with NamedTemporaryFile("w") as options:
        print(f'-ea -Xmx1g -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "{";".join(entries)}"', file=options, flush=True)
        return subprocess.call([CHECKOUT / ".ci/wine-java", f"@Z:{options.name}", "io.ottla.testkit.ChosenTests", *choices])


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
