"""Tests upgrades at the API server. The pods stay pending."""

import unittest

from control_plane import Json, Refused, Release, wait_for
from test_values import render


class Upgrades(unittest.TestCase):
    def install(self, **values: object) -> None:
        self.release = Release()
        self.release.apply(**values)
        wait_for("three pods are admitted", lambda: self.release.get("statefulsets/ottla")["status"]["replicas"] == 3)

    def assert_refused(self, message: str, **changes: object) -> None:
        with self.assertRaisesRegex(Refused, message):
            self.release.apply(**changes)

    def test_the_namespace_refuses_a_pod_beyond_the_restricted_level(self) -> None:
        release = Release()
        release.apply(securityContext={"allowPrivilegeEscalation": True})
        wait_for("the refusal", lambda: "violates PodSecurity" in str(release.get("events")))

    def test_the_same_values_restart_no_pod(self) -> None:
        self.install(tls={"enabled": True}, auth={"users": {"admin": "a"}}, antiAffinity="required", podLabels={"a": "1"},
                     podAnnotations={"b": "c\nd"}, tolerations=[{"operator": "Exists"}], storage={"className": "fast"})
        before = self.release.get("statefulsets/ottla")["spec"]
        self.release.apply()
        self.assertEqual(self.release.get("statefulsets/ottla")["spec"], before)

    def test_the_pod_of_a_backup_is_admitted(self) -> None:
        self.install(tls={"enabled": True}, backup={"schedule": "@yearly", "maxAge": "400d", "existingClaim": "a", "storeSecret": "b"})
        pod = self.release.get("cronjobs/ottla-backup")["spec"]["jobTemplate"]["spec"]["template"]
        self.release.call("POST", "pods", pod | {"metadata": {"name": "backup"}})

    def test_acls_come_to_a_cluster_with_users_only_on_request(self) -> None:
        users = {"users": {"admin": "a"}}
        self.install(auth=users | {"acls": False})
        self.assert_refused("has users but no ACLs", auth=users | {"acls": None})
        self.release.apply(auth=users | {"acls": True})
        self.release.apply(auth=users | {"acls": None})

    def test_a_further_host_keeps_the_authority(self) -> None:
        self.install(tls={"enabled": True})
        [old] = self.release.get("secrets?fieldSelector=type=kubernetes.io/tls")["items"]
        self.release.apply(tls={"enabled": True, "extraHosts": ["127.0.0.7"]})
        secrets = self.release.get("secrets?fieldSelector=type=kubernetes.io/tls")["items"]
        [new] = [each for each in secrets if each["metadata"]["name"] != old["metadata"]["name"]]
        self.assertEqual(new["data"]["ca.crt"], old["data"]["ca.crt"])
        self.assertNotEqual(new["data"]["tls.crt"], old["data"]["tls.crt"])

    def mounted_by(self, node: int) -> Json:
        """Returns the data of the pod's ConfigMap and Secrets, by the names of the volumes."""
        volumes = self.release.get(f"pods/ottla-{node}")["spec"]["volumes"]
        paths = {each["name"]: "configmaps/" + each["configMap"]["name"] for each in volumes if "configMap" in each}
        paths |= {each["name"]: "secrets/" + each["secret"]["secretName"] for each in volumes if "secret" in each}
        return {name: (self.release.get(path) or {}).get("data") for name, path in paths.items()}

    def test_a_pod_that_waits_for_its_turn_keeps_its_files(self) -> None:
        self.install(tls={"enabled": True}, auth={"users": {"admin": "a"}})
        before = self.mounted_by(0)
        for wrong in ("many", "more"):
            self.release.apply(config={"num.partitions": wrong}, tls={"enabled": True, "extraHosts": [wrong]},
                               auth={"existingSecret": "mine"})
            self.assertEqual(self.mounted_by(0), before)

    def test_old_settings_go_when_no_pod_mounts_them(self) -> None:
        self.install()
        self.release.apply(config={"num.partitions": 2}, stopped=True)
        wait_for("the pods are gone", lambda: not self.release.get("pods")["items"])
        self.release.apply(stopped=False)
        self.assertEqual(len(self.release.get("configmaps")["items"]), 1)

    def test_other_storage_is_refused_before_any_change(self) -> None:
        self.install(storage={"className": "-"})
        before = self.release.get("configmaps")["items"]
        self.assert_refused("cannot shrink; set it to 10Gi", storage={"className": "-", "size": "10G"})
        self.assert_refused('set it to "-" again', storage={})
        larger = {"className": "-", "size": "20Gi"}
        self.assert_refused("patch pvc data-ottla-0.*--cascade=orphan", storage=larger, config={"num.partitions": 2})
        self.assertEqual(self.release.get("configmaps")["items"], before)
        self.release.apply(storage={"className": "-", "size": "10240Mi"})

        self.release.call("DELETE", "statefulsets/ottla")
        self.release.apply(storage=larger)

    def test_the_id_and_the_controllers_never_change(self) -> None:
        self.install()
        self.assert_refused("controllers cannot change.*set it to 3", controllers=1)
        self.assert_refused("clusterId cannot change", clusterId="5L6g3nShT-eMCtK--X86sw")

    def test_the_controllers_hold_for_volumes_that_were_left_behind(self) -> None:
        self.install()
        self.release.call("DELETE", "statefulsets/ottla")
        self.assert_refused("controllers cannot change", controllers=1)

    def test_rendered_objects_change_neither_controllers_nor_authority(self) -> None:
        self.install(tls={"enabled": True})
        objects = render("--namespace", self.release.namespace, controllers=1, tls={"enabled": True})
        with self.assertRaisesRegex(Refused, "Forbidden"):
            self.release.call("PATCH", "statefulsets/ottla", objects["StatefulSet/ottla"])
        with self.assertRaisesRegex(Refused, "immutable"):
            self.release.call("PATCH", "secrets/ottla-ca", objects["Secret/ottla-ca"])

    def make_ready(self, node: int) -> None:
        self.release.call("PATCH", f"pods/ottla-{node}/status", {"status": {"conditions": [{"type": "Ready", "status": "True"}]}})

    def test_a_ready_pod_is_not_stopped_while_another_is_unready(self) -> None:
        self.install()
        self.make_ready(1)
        self.make_ready(2)
        self.assert_refused("ottla-0 is not ready", heap="700m")
        self.release.apply(replicas=4)
        self.release.apply(heap="700m", restartWhileUnready=True)

    def test_an_upgrade_may_mend_the_last_pod(self) -> None:
        self.install()
        self.make_ready(0)
        self.make_ready(1)
        self.release.apply(heap="700m")

    def test_tls_is_turned_on_only_by_a_stop(self) -> None:
        self.install()
        self.assert_refused("from PLAINTEXT to SSL", tls={"enabled": True})
        self.release.apply(tls={"enabled": True}, stopped=True)
        self.release.apply(stopped=False)

    def test_the_login_of_nodes_changes_only_in_steps(self) -> None:
        self.install(auth={"users": {"admin": "a"}})
        both = {"admin": "a", "next": "b"}
        self.assert_refused("nodes log in as admin", auth={"users": {"admin": "b"}})
        self.assert_refused("nodes log in as next", auth={"users": both, "admins": ["next", "admin"]})
        self.release.apply(auth={"users": both, "admins": ["admin", "next"]})
        self.release.apply(auth={"users": both, "admins": ["next", "admin"]})
        self.release.apply(auth={"users": {"next": "b"}, "admins": ["next"]})
