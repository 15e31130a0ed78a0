"""The base of tests that run the chart's pods."""

import sys
import unittest
from collections.abc import Callable
from typing import Any

from confluent_kafka import Producer
from confluent_kafka.admin import AdminClient, ClusterMetadata, ConfigResource, NewTopic

from control_plane import DEADLINE_S, Json, Refused, Release, T, wait_for
from load import PARTITIONS, TOPIC, Load
from machine import Machine, Pod


class ClusterTest(unittest.TestCase):
    def setUp(self) -> None:
        self.release = Release()
        # Readiness alone paces the restarts. These short-lived JVMs gain nothing from the optimising compiler.
        self.release.values = {"minReadySeconds": 0, "jvmOptions": "-XX:TieredStopAtLevel=1"}
        self.machine = Machine(self.release)
        self.addCleanup(self.machine.close)
        self.bootstrap = f"ottla.{self.release.namespace}.svc.cluster.local:9092"
        self.client: Json = {"bootstrap.servers": self.bootstrap, "log_level": 0, "reconnect.backoff.max.ms": 500}

    def wait_for(self, what: str, read: Callable[[], T]) -> T:
        def read_checked() -> T:
            self.machine.check()
            return read()

        try:
            return wait_for(what, read_checked)
        except AssertionError:
            for pod in self.machine.running():
                print(f"--- {pod.name}\n{pod.log()[-3000:]}", file=sys.stderr)
            raise

    def roll_out(self, **changes: object) -> None:
        self.wait_for("Helm finds the pods ready", lambda: self.apply_if_ready(changes))
        self.wait_for("all pods are up to date and ready", self.release.is_rolled_out)

    def apply_if_ready(self, changes: Json) -> bool:
        """On a busy machine, a probe may fail at any time."""
        try:
            self.release.apply(**changes)
        except Refused as refusal:
            if "restartWhileUnready" not in str(refusal):
                raise
            return False
        return True

    def pod(self, node: int) -> Pod:
        return self.wait_for(f"pod {node} runs", lambda: [pod for pod in self.machine.running() if pod.name == f"ottla-{node}"])[0]

    def delete_pod(self, node: int) -> None:
        old = self.pod(node)
        self.release.call("DELETE", f"pods/{old.name}")
        self.wait_for(f"pod {node} ends", lambda: old.has_ended)

    def delete_claim(self, node: int) -> None:
        """The volume goes when its pod has ended."""
        self.assertTrue(self.release.call("DELETE", f"persistentvolumeclaims/data-ottla-{node}"))

    def tool(self, *arguments: str) -> str:
        return self.pod(0).execute("ottla", *arguments, "--bootstrap-server", self.bootstrap,
                                   "--command-config", "/run/ottla/client.properties")

    def admin(self, method: str, subject: object, client: Json | None = None) -> Any:
        admin = AdminClient(client or self.client)
        [answer] = getattr(admin, method)([subject]).values()
        return answer.result(DEADLINE_S)

    def metadata(self, client: Json | None = None) -> ClusterMetadata:
        return AdminClient(client or self.client).list_topics(timeout=DEADLINE_S)

    def start_load(self) -> Load:
        self.admin("create_topics", NewTopic(TOPIC, PARTITIONS))
        load = Load(self.client)
        self.addCleanup(load.stop)
        self.wait_for("the first records are stored", lambda: load.acknowledged > PARTITIONS)
        return load

    def replace_volume_slowly(self, node: int) -> None:
        """Checks that an emptied pod is not ready while a throttle keeps it from copying a topic."""
        self.admin("create_topics", NewTopic("ballast", 1, config={"follower.replication.throttled.replicas": "*"}))
        producer = Producer(self.client)
        for _ in range(8):
            producer.produce("ballast", bytes(900_000))
        self.assertEqual(producer.flush(DEADLINE_S), 0)
        self.admin("alter_configs", ConfigResource("broker", str(node), {"follower.replication.throttled.rate": "1"}))

        self.delete_claim(node)
        self.delete_pod(node)
        pod = self.pod(node)
        self.wait_for("only the throttled replica is behind", lambda: "1 replica is not" in pod.ask("/readyz?replicas")[1])
        self.assertFalse(pod.passes("readinessProbe"))
        self.assertTrue(pod.passes("livenessProbe"))

        self.admin("alter_configs", ConfigResource("topic", "ballast", {"follower.replication.throttled.replicas": ""}))
        self.wait_for("the emptied pod is ready", lambda: pod.is_ready)

    def check_rolling_restart(self) -> None:
        """Pod 0 loses its volume just before the restart, which then needs its vote. Pod 1 loses its own on the way."""
        cluster_id = self.metadata().cluster_id
        load = self.start_load()
        self.replace_volume_slowly(0)
        self.delete_claim(1)

        self.roll_out(config={"num.partitions": 2})

        load.check()
        self.assertEqual(self.metadata().cluster_id, cluster_id)
        restarts = [(pod.name, "Formatted" in pod.log()) for pod in self.machine.pods.values()][3:]
        self.assertEqual(restarts, [("ottla-0", True), ("ottla-2", False), ("ottla-1", True), ("ottla-0", False)])
