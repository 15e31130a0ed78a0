"""Runs the chart's pods as a cluster."""

import base64
import os
import ssl
import urllib.error
import urllib.request
from pathlib import Path

from confluent_kafka import KafkaError, KafkaException, Producer
from confluent_kafka.admin import ConfigResource, NewTopic

from cluster import ClusterTest
from control_plane import MACHINE, ROOT, WORK, Json, Refused, run

# librdkafka drops blanks at the start of a setting.
PASSWORD = "\"a\" 'b' \\n \\ $HOME $(POD_NAME) ${env:PATH} `id` {{ .x }} %s #;,=\t1\r\nä€\u200b😀\n"
USERS = {"admin": PASSWORD, "alice": PASSWORD + "\\"}


class Plain(ClusterTest):
    def test_rolling_restart(self) -> None:
        self.roll_out()
        self.check_rolling_restart()

    def test_an_emptied_pod_votes_again(self) -> None:
        self.roll_out()
        self.delete_claim(0)
        self.delete_pod(0)
        self.wait_for("pod 0 is ready", lambda: self.pod(0).is_ready)

        self.machine.held_back = {"ottla-1"}
        self.delete_pod(1)

        self.admin("create_topics", NewTopic("decided-by-0-and-2", 1, 2))

    def test_a_stopped_cluster_starts_with_an_empty_volume_or_without_a_pod(self) -> None:
        self.roll_out()
        self.admin("create_topics", NewTopic("only-on-2", 1, replica_assignment=[[2]]))
        load = self.start_load()
        load.check()

        self.roll_out(stopped=True)
        self.delete_claim(0)
        self.roll_out(stopped=False)
        load.check()

        self.roll_out(stopped=True)
        self.machine.held_back = {"ottla-2"}
        self.release.apply(stopped=False)
        self.wait_for("two pods are ready", lambda: self.pod(0).is_ready and self.pod(1).is_ready)

    def test_two_emptied_pods_wait_for_the_third(self) -> None:
        self.roll_out()
        load = self.start_load()
        load.check()
        self.roll_out(stopped=True)
        self.delete_claim(0)
        self.delete_claim(1)
        self.machine.held_back = {"ottla-2"}

        self.release.apply(stopped=False)
        self.wait_for("pod 0 misses pod 2", lambda: "waits for the voters [2]" in self.pod(0).log())
        self.assertIn(f"ottla.founding.timeout.ms={2**63 - 1}\n", self.pod(0).execute("cat", "/run/ottla/server.properties"))
        self.assertFalse(self.pod(0).is_ready)

        self.machine.held_back = set()
        self.wait_for("all pods are ready", self.release.is_rolled_out)
        load.check()

    def test_a_single_node_takes_settings_as_text_and_grows_with_node_ports(self) -> None:
        text = 'a "b" \\n $(POD_NAME) {{ .x }} # ä'
        self.roll_out(replicas=1, controllers=1, external={"enabled": True, "insecure": True}, jvmOptions="-Dtext=$(POD_NAME)$$",
                      config={"sasl.kerberos.kinit.cmd": text, "log.retention.bytes": 10_000_000_000})
        settings = self.admin("describe_configs", ConfigResource("broker", "0"))
        self.assertEqual(settings["sasl.kerberos.kinit.cmd"].value, text)
        self.assertEqual(settings["log.retention.bytes"].value, "10000000000")
        self.assertEqual(settings["broker.rack"].value, f"zone-of-{self.pod(0).name}")
        self.assertIn("-Dtext=$(POD_NAME)$$", Path(f"/proc/{self.pod(0).process.pid}/cmdline").read_text())

        self.roll_out(replicas=2)

        brokers = self.metadata(self.client | {"bootstrap.servers": f"{self.pod(0).address}:9095"}).brokers
        for node in (0, 1):
            [port] = self.release.get(f"services/ottla-{node}-external")["spec"]["ports"]
            self.assertEqual((brokers[node].host, brokers[node].port), (MACHINE, port["nodePort"]))

    def test_plugins_come_from_volumes_and_images(self) -> None:
        jdk = Path(os.environ["JDK"]) / "bin"
        run(jdk / "javac", "-proc:none", "-cp", os.environ["DISTRIBUTION"] + "/tools/*", "-d", WORK, "NoTopics.java")
        run(jdk / "jar", "--create", "--file", WORK / "policy.jar", "-C", WORK, "NoTopics.class")
        jar = base64.b64encode((WORK / "policy.jar").read_bytes()).decode()
        self.release.call("POST", "configmaps", {"metadata": {"name": "jars"}, "binaryData": {"policy.jar": jar}})

        self.roll_out(replicas=1, controllers=1, config={"create.topic.policy.class.name": "NoTopics"}, plugins={
            "policy": {"volume": {"configMap": {"name": "jars"}}},
            "copied": {"image": "ottla", "path": "/opt/ottla/monitoring"}})

        self.assertIn("alerts.yml", self.pod(0).execute("ls", "/mnt/ottla/plugins/copied"))
        with self.assertRaisesRegex(KafkaException, "the policy allows no topics"):
            self.admin("create_topics", NewTopic("any", 1))


class Secure(ClusterTest):
    def install(self, **values: object) -> None:
        self.roll_out(**{"tls": {"enabled": True}, "auth": {"users": USERS, "acls": True}} | values)
        authority = base64.b64decode(self.release.get("secrets/ottla-ca")["data"]["ca.crt"]).decode()
        self.client |= {"security.protocol": "SASL_SSL", "ssl.ca.pem": authority, "sasl.mechanism": "PLAIN",
                        "sasl.username": "admin", "sasl.password": PASSWORD}

    def assert_kept_out(self, changes: Json, reason: str) -> None:
        errors: list[KafkaError] = []
        producer = Producer(self.client | changes | {"error_cb": errors.append})
        self.wait_for(reason, lambda: producer.poll(0) and any(reason in error.str() for error in errors))

    def test_rolling_restart(self) -> None:
        self.install()
        self.check_rolling_restart()

    def test_the_schema_registry_has_the_certificate_the_users_and_the_acls(self) -> None:
        self.install(replicas=1, controllers=1, schemas={"enabled": True}, auth={"users": {"admin": "a", "alice": "b"}, "acls": True})
        url = f"https://{self.bootstrap.replace(':9092', ':8081')}/subjects/orders-value/versions"
        trust = ssl.create_default_context(cadata=self.client["ssl.ca.pem"])

        def register(login: bytes) -> int:
            headers = {"Authorization": f"Basic {base64.b64encode(login).decode()}", "Content-Type": "application/json"}
            try:
                with urllib.request.urlopen(urllib.request.Request(url, rb'{"schema":"\"int\""}', headers), timeout=60, context=trust):
                    return 200
            except urllib.error.HTTPError as error:
                with error:
                    return error.code
            except OSError:
                return 0

        self.wait_for("the administrator registers a schema", lambda: register(b"admin:a") == 200)
        self.assertEqual([register(b"admin:wrong"), register(b"alice:b")], [401, 403])

    def test_a_job_makes_the_declared_topics_and_users_and_restarts_no_node(self) -> None:
        def await_job(verdict: str) -> None:
            self.wait_for(verdict, lambda: any(verdict in pod.log() for pod in list(self.machine.pods.values()) if pod.has_ended))

        self.release.call("POST", "secrets", {"metadata": {"name": "logins"}, "stringData": {"shop": "hush"}})
        example = (ROOT / "docs/provisioning.md").read_text().split("```yaml\n")[1].partition("```")[0]
        declared: Json = {"resources": "\ufeff" + example.replace("\n", "\r\n"), "secrets": ["logins"]}
        self.install(replicas=1, controllers=1, provisioning=declared)
        node = self.pod(0)
        await_job("Made 7 changes.")

        self.roll_out(provisioning=declared | {"topics": [{"name": "prices", "config": {"retention.ms": 864_000_000}}]})
        await_job("Made 1 change.")

        # Debian's librdkafka is too old for SCRAM.
        (node.volumes["run"] / "shop").write_text((node.volumes["run"] / "client.properties").read_text() + """
            sasl.mechanism=SCRAM-SHA-512
            sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=shop password=hush;""")
        seen = node.execute("ottla", "topics", "--list", "--bootstrap-server", self.bootstrap, "--command-config", "/run/ottla/shop")
        self.assertEqual(seen.split(), ["orders"])
        self.assertEqual(self.admin("describe_configs", ConfigResource("topic", "prices"))["retention.ms"].value, "864000000")
        self.assertIs(self.pod(0), node)

    def test_growing_and_shrinking_restart_no_node(self) -> None:
        self.install()
        founders = self.machine.running()
        load = self.start_load()

        self.roll_out(replicas=4)
        self.tool("balance", "--apply")
        with self.assertRaisesRegex(Refused, "ottla-check-drained"):
            self.release.apply(replicas=3)
        self.assertIn("node 3 still has replicas", list(self.machine.pods.values())[-1].log())
        self.tool("drain", "3", "--apply")
        self.roll_out(replicas=3)
        self.tool("kafka-cluster", "unregister", "--id", "3")

        load.check()
        self.assertEqual(self.machine.running(), founders)

    def test_users_of_an_existing_secret_log_in_from_outside(self) -> None:
        self.release.call("POST", "secrets", {"metadata": {"name": "mine"}, "stringData": USERS})
        host = "kafka-{id}.outside.test"
        self.install(auth={"existingSecret": "mine", "acls": True},
                     external={"enabled": True, "type": "LoadBalancer", "host": host, "port": 9095, "annotations": {"host": host},
                               "insecure": True},
                     config={"config.providers": "env",
                             "config.providers.env.class": "org.apache.kafka.common.config.provider.EnvVarConfigProvider"})
        self.client["bootstrap.servers"] = "kafka-0.outside.test:9095"
        alice = {"sasl.username": "alice", "sasl.password": USERS["alice"]}

        self.start_load().check()
        self.assertEqual(self.metadata().brokers[0].host, "kafka-0.outside.test")
        with self.assertRaisesRegex(KafkaException, "AUTHORIZATION_FAILED"):
            self.admin("create_topics", NewTopic("of-alice", 1), self.client | alice)
        self.assert_kept_out({"sasl.password": PASSWORD.strip()}, "Authentication failed")
        self.assert_kept_out(alice | {"bootstrap.servers": "kafka-0.outside.test:9093"}, "Authentication failed")

    def test_without_users_nodes_know_each_other_by_certificates(self) -> None:
        self.install(auth={})
        self.client["security.protocol"] = "SSL"

        self.start_load().check()
        self.assert_kept_out({"bootstrap.servers": self.bootstrap.replace(":9092", ":9093")}, "alert")

    def test_nodes_change_their_user_while_they_serve(self) -> None:
        self.install(auth={"users": USERS, "admins": ["alice", "admin"], "acls": True})
        load = self.start_load()

        self.roll_out(auth={"users": USERS, "admins": ["admin", "alice"], "acls": True})

        load.check()
