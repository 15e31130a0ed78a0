"""Runs the chart under a real kubelet. This takes long, so only 'run --kubelet' starts it."""

import sys
import time
import unittest
from collections.abc import Callable

from confluent_kafka.admin import AdminClient, NewTopic

import guest
from control_plane import DEADLINE_S, KUBECONFIG, WORK, Json, Refused, Release, T, control_plane, run, wait_for
from load import PARTITIONS, TOPIC, Load

# All nodes share one slow processor, of which a starting node takes much.
TIMEOUTS = {"controller.quorum.fetch.timeout.ms": 20_000, "controller.quorum.election.timeout.ms": 10_000,
            "controller.quorum.request.timeout.ms": 20_000, "broker.session.timeout.ms": 60_000}
# TLS is left out, since it doubles the time of an emulated start.
VALUES: Json = {
    "image": {"repository": "localhost/ottla", "tag": "kubelet", "pullPolicy": "Never"},
    "auth": {"users": {"admin": "secret"}, "acls": True}, "external": {"enabled": True, "insecure": True},
    "storage": {"size": "1Gi"}, "resources": {"limits": {"memory": "1280Mi"}},
    "jvmOptions": "-XX:TieredStopAtLevel=1", "config": TIMEOUTS}
# In the order of a rolling restart.
PODS = ["ottla-2", "ottla-1", "ottla-0"]


class UnderKubelet(unittest.TestCase):
    def test_a_client_is_served_through_a_rolling_restart(self) -> None:
        self.release = Release()
        try:
            guest.boot()
            self.release.apply(**VALUES)
            self.wait_for("all pods are ready", self.release.is_rolled_out)
            load = self.start_load()

            self.restart_under(load)

            load.check()
            self.check_node_ports(load)
            self.assertIn(TOPIC, self.kubectl("exec", "ottla-0", "--", "ottla", "topics", "--list", "--bootstrap-server", "ottla:9092",
                                              "--command-config", "/run/ottla/client.properties").split())
            print(f"{load.acknowledged} records were acknowledged and read", file=sys.stderr)
        except Exception:
            self.print_logs()
            raise

    def start_load(self) -> Load:
        client = {"bootstrap.servers": f"ottla.{self.release.namespace}.svc.cluster.local:9092", "log_level": 0,
                  "message.timeout.ms": DEADLINE_S * 1000,
                  "security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": "PLAIN", "sasl.username": "admin", "sasl.password": "secret"}
        admin = AdminClient(client)
        admin.create_topics([NewTopic(TOPIC, PARTITIONS)], request_timeout=DEADLINE_S)[TOPIC].result()
        load = Load(client, pause_s=1)
        self.addCleanup(load.stop)
        self.wait_until_served(load)
        return load

    def restart_under(self, load: Load) -> None:
        """A finalizer keeps each ended pod from being replaced, until the other two have served the client alone."""
        for pod in PODS:
            self.release.call("PATCH", f"pods/{pod}", {"metadata": {"finalizers": ["ottla.io/test"]}})
        self.wait_for("the disruption budget allows an eviction", lambda: self.may_evict(PODS[0]))
        # Without the pause, the next pod stops as early as the readiness probe allows.
        self.release.apply(config=TIMEOUTS | {"num.partitions": 2}, minReadySeconds=0)
        for pod in PODS:
            self.check_absence(pod, load)
            self.release.call("PATCH", f"pods/{pod}", {"metadata": {"finalizers": None}})
        self.wait_for("all pods are up to date and ready", self.release.is_rolled_out)
        self.wait_until_served(load)
        for pod in PODS:
            self.assertNotIn("Formatted", self.kubectl("logs", pod), f"{pod} has lost its data")

    def check_absence(self, pod: str, load: Load) -> None:
        end = self.wait_for(f"{pod} has ended", lambda: self.containers()[pod]["state"].get("terminated"))
        self.assertEqual(end["exitCode"], 0, end)
        self.wait_until_served(load)
        for other in PODS:
            self.assertFalse(other != pod and self.may_evict(other), f"{other} may be evicted while {pod} is away")

    def wait_until_served(self, load: Load) -> None:
        sent = load.sent
        self.wait_for("each partition has acknowledged a new record", lambda: load.refusals or min(load.last_acknowledged) > sent)
        self.assertEqual(load.refusals[:5], [])

    def check_node_ports(self, load: Load) -> None:
        load.client = load.client | {"bootstrap.servers": f"{guest.ADDRESS}:30092"}
        brokers = AdminClient(load.client).list_topics(timeout=DEADLINE_S).brokers
        self.assertEqual({node: (each.host, each.port) for node, each in brokers.items()},
                         {node: (guest.ADDRESS, 30092 + node) for node in range(len(PODS))})
        load.check()

    def may_evict(self, pod: str) -> bool:
        eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": pod}}
        try:
            return self.release.call("POST", f"pods/{pod}/eviction?dryRun=All", eviction) is not None
        except Refused as refusal:
            self.assertIn("disruption budget", str(refusal))
            return False

    def containers(self) -> dict[str, Json]:
        """Returns the kubelet's report on the container of each pod."""
        return {pod["metadata"]["name"]: container
                for pod in self.release.get("pods")["items"] for container in pod["status"].get("containerStatuses", [])}

    def wait_for(self, what: str, read: Callable[[], T]) -> T:
        def read_checked() -> T:
            control_plane().check_processes()
            for pod, container in self.containers().items():
                self.assertEqual(container["restartCount"], 0, f"the kubelet has restarted {pod}: {container['lastState']}")
            return read()

        value = wait_for(what, read_checked, pause_s=2)
        print(time.strftime("%T"), what, file=sys.stderr)
        return value

    def kubectl(self, *arguments: str) -> str:
        return run("env", f"HOME={WORK}", "kubectl", "--kubeconfig", KUBECONFIG, "--namespace", self.release.namespace, *arguments)

    def print_logs(self) -> None:
        print(run("tail", "--lines=40", WORK / "guest.log"), self.kubectl("events"), file=sys.stderr)
        print(self.kubectl("logs", "--selector=app.kubernetes.io/instance=ottla", "--prefix", "--tail=60", "--ignore-errors"), file=sys.stderr)
