"""A cluster of three nodes, a Prometheus that scrapes it each second, and clients that load it."""

import json
import os
import signal
import socket
import subprocess
import time
import urllib.parse
import urllib.request
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
OTTLA = os.environ.get("OTTLA", ROOT / "bin" / "ottla")
NODES = 3
DEADLINE_S = 240


def await_value(what, read):
    """Calls read until it returns a value other than None, and returns that value."""
    end = time.monotonic() + DEADLINE_S
    while time.monotonic() < end:
        value = read()
        if value is not None:
            return value
        time.sleep(0.2)
    raise AssertionError(f"not within {DEADLINE_S} s: {what}")


def free_ports(count):
    """Returns the first of this many free ports in a row. The kernel and the tests in Java take only higher ones."""
    for first in range(7100, 9000, count):
        try:
            for port in range(first, first + count):
                with socket.socket() as probe:
                    probe.bind(("localhost", port))
            return first
        except OSError:
            continue
    raise AssertionError("no free ports")


class Cluster:
    """Runs 'ottla cluster' in a folder."""

    def __init__(self, folder):
        first = free_ports(3 * NODES + 3)
        self.metrics = first + 2 * NODES
        self.prometheus_port = first + 3 * NODES
        self.first_spare_port = self.prometheus_port + 1
        self.bootstrap = f"localhost:{first}"
        self.folder = folder
        self.process = subprocess.Popen(
            [OTTLA, "cluster", "--port", str(first), "--metrics", str(self.metrics), "--data", folder / "nodes"],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            text=True,
        )
        self.clients = []
        self.pids = {}
        for line in self.process.stdout:
            words = line.split()
            if words and words[0] == "node":
                self.pids[int(words[1])] = int(words[-1])
            if len(self.pids) == NODES:
                return
        raise AssertionError("the cluster did not start")

    def instance(self, node):
        return f"localhost:{self.metrics + node - 1}"

    def kill(self, node):
        os.kill(self.pids[node], signal.SIGKILL)

    def tool(self, *command, text=None):
        """Runs one of the tools of bin/ottla to its end."""
        done = subprocess.run(
            [OTTLA, command[0], "--bootstrap-server", self.bootstrap, *command[1:]],
            input=text,
            capture_output=True,
            text=True,
            timeout=DEADLINE_S,
        )
        return done.stdout + done.stderr

    def start_tool(self, *command):
        """Runs one of the tools until the cluster is closed."""
        self.clients.append(subprocess.Popen(
            [OTTLA, command[0], "--bootstrap-server", self.bootstrap, *command[1:]],
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
        ))

    def close(self):
        for client in self.clients:
            client.kill()
            client.wait(DEADLINE_S)
        self.process.terminate()
        self.process.wait(DEADLINE_S)


class TieredBroker:
    """A single broker, which uploads each record of the topic 'tiered' to a folder."""

    def __init__(self, folder, first_port):
        self.instance = f"localhost:{first_port}"
        self.console = f"localhost:{first_port + 1}"
        settings = {
            "listeners": "PLAINTEXT://localhost:0",
            "log.dirs": folder / "tiered",
            "rsm.config.storage.root": folder / "store",
            "log.retention.check.interval.ms": 100,
            "ottla.metrics.listener": self.instance,
            "ottla.console.listener": self.console,
            "ottla.console.writes": "all",
        }
        self.process = subprocess.Popen(
            [OTTLA, "start", *(word for key, value in settings.items() for word in ("--set", f"{key}={value}"))],
            stdout=(folder / "tiered.log").open("w"),
        )

    def _post(self, path, body):
        def attempt():
            request = urllib.request.Request(f"http://{self.console}/api/{path}", body, {"X-Ottla-Console": "1"})
            try:
                with urllib.request.urlopen(request, timeout=DEADLINE_S) as answer:
                    return answer.read()
            except OSError:
                return None

        return await_value(f"the console takes {path}", attempt)

    def create_topic(self):
        wish = {"name": "tiered", "settings": {"remote.storage.enable": "true", "local.retention.ms": "1"}}
        self._post("topics?apply", self._post("topics", json.dumps(wish).encode()))

    def send(self, size):
        self._post("topics/tiered/messages", bytes(size))

    def close(self):
        self.process.terminate()
        self.process.wait(DEADLINE_S)


class Prometheus:
    """Scrapes the cluster each second, with the alert rules of the project."""

    def __init__(self, cluster, tiered, folder):
        targets = [cluster.instance(node) for node in range(1, NODES + 1)]
        settings = {
            "global": {"scrape_interval": "1s", "scrape_timeout": "1s", "evaluation_interval": "1s"},
            "rule_files": [str(ROOT / "package/monitoring" / "alerts.yml")],
            "scrape_configs": [
                {"job_name": "ottla", "static_configs": [{"targets": targets}]},
                {"job_name": "tiered", "static_configs": [{"targets": [tiered.instance]}]},
            ],
        }
        # JSON is YAML, too.
        (folder / "prometheus.yml").write_text(json.dumps(settings))
        self.address = f"http://localhost:{cluster.prometheus_port}"
        self.log = open(folder / "prometheus.log", "w", encoding="utf-8")
        self.process = subprocess.Popen(
            ["prometheus", f"--config.file={folder / 'prometheus.yml'}", f"--storage.tsdb.path={folder / 'series'}",
             f"--web.listen-address=localhost:{cluster.prometheus_port}"],
            stdout=self.log,
            stderr=self.log,
        )
        await_value("Prometheus answers", self._ready)

    def _ready(self):
        try:
            return self.query("1")
        except OSError:
            return None

    def _get(self, path):
        with urllib.request.urlopen(self.address + path, timeout=DEADLINE_S) as answer:
            return json.load(answer)["data"]

    def query(self, expression):
        """The values of an expression now, by their labels. A scalar has none."""
        found = self._get("/api/v1/query?" + urllib.parse.urlencode({"query": expression}))
        if found["resultType"] == "scalar":
            return {(): float(found["result"][1])}
        return {
            tuple(sorted((name, value) for name, value in series["metric"].items() if name not in ("job", "__name__"))):
                float(series["value"][1])
            for series in found["result"]
        }

    def rules(self):
        return self._get("/api/v1/rules")["groups"][0]["rules"]

    def close(self):
        self.process.terminate()
        self.process.wait(DEADLINE_S)
        self.log.close()
