"""Tests what 'helm template' makes of values."""

import unittest

import yaml

from control_plane import CHART, ROOT, Json, Refused, helm


def render(*options: str, **values: object) -> Json:
    """Returns the objects by "Kind/name"."""
    objects = yaml.load_all(helm("template", "ottla", CHART, *options, values=values), yaml.CSafeLoader)
    return {f"{each['kind']}/{each['metadata']['name']}": each for each in objects if each}


def cluster_id(objects: Json) -> str:
    variables = objects["StatefulSet/ottla"]["spec"]["template"]["spec"]["containers"][0]["env"]
    return next(each["value"] for each in variables if each["name"] == "CLUSTER_ID")


class Values(unittest.TestCase):
    def test_the_chart_passes_lint(self) -> None:
        helm("lint", "--strict", CHART, values={})

    def test_the_cluster_id_follows_from_namespace_and_name(self) -> None:
        # Installed clusters depend on this very id.
        self.assertEqual(cluster_id(render()), "MGZhODIzN2M0MTBmOGI4MQ")
        self.assertNotEqual(cluster_id(render("--namespace", "other")), "MGZhODIzN2M0MTBmOGI4MQ")
        self.assertEqual(cluster_id(render(clusterId="5L6g3nShT-eMCtK--X86sw")), "5L6g3nShT-eMCtK--X86sw")

    def test_more_nodes_have_the_same_pods(self) -> None:
        values = {"tls": {"enabled": True, "existingSecret": "mine"}, "auth": {"users": {"admin": "a"}}, "external": {"enabled": True}}
        three, four = (render(replicas=count, **values)["StatefulSet/ottla"]["spec"]["template"] for count in (3, 4))
        self.assertEqual(three, four)

    def test_settings_of_all_types_become_one_line_each(self) -> None:
        config = {"big": 10_000_000_000, "list": ["a", "b"], "off": False, "text": ' "a"\\\nb"', "unset": None, "zero": 0}
        lines = render("--set", "config.num.partitions=6", config=config)["ConfigMap/ottla"]["data"]["server.properties"]
        self.assertEqual(lines.splitlines()[-6:],
                         ["big=10000000000", "list=a,b", "num.partitions=6", "off=false", r'text=\u0020\"a\"\\\nb\"', "zero=0"])

    def test_monitoring_has_the_alerts_and_the_dashboard_unchanged(self) -> None:
        alerts, dashboard = ROOT / "monitoring/alerts.yml", ROOT / "monitoring/dashboard.json"
        objects = render("--set-file", f"monitoring.alerts={alerts},monitoring.dashboard={dashboard}",
                         monitoring={"podMonitor": True, "labels": {"release": "prometheus"}})
        self.assertEqual(objects["PrometheusRule/ottla"]["spec"], yaml.safe_load(alerts.read_text()))
        self.assertEqual(objects["ConfigMap/ottla-dashboard"]["data"]["ottla.json"], dashboard.read_text())
        self.assertEqual(objects["PodMonitor/ottla"]["metadata"]["labels"]["release"], "prometheus")
        self.assertEqual(objects["PodMonitor/ottla"]["spec"]["selector"], objects["StatefulSet/ottla"]["spec"]["selector"])

    def test_wrong_values_are_named(self) -> None:
        for values, message in {
            "replicaCount=3": "'replicaCount' not allowed",
            "replicas=2": "the 3 controllers need a node each",
            "controllers=2": "1, 3, 5",
            "clusterId=mine": "ottla random-uuid",
            "heap=1Gi": "a size such as 512m",
            "auth.users.alice=a": "set auth.users.admin",
            "auth.users.a;b=c": "a user in auth",
            "auth.acls=true": "needs users",
            "tls.existingSecret=mine": "set tls.enabled=true",
            "external.host=one.test:9092": "without a port",
            "external.enabled=true,external.type=LoadBalancer": "a name of its own",
            "external.enabled=true,tls.enabled=true": "needs the outside addresses",
            "config.log.dirs=/tmp": "the chart decides log.dirs",
            "plugins.a.image=b": "an image and a path",
            "monitoring.alerts=alerts.yml": "--set-file",
        }.items():
            with self.subTest(values), self.assertRaisesRegex(Refused, message):
                render("--set", values)
