"""Tests what 'helm template' makes of values."""

import unittest

import yaml

from control_plane import CHART, ROOT, Json, Refused, helm


def render(*options: str, **values: object) -> Json:
    """Returns the objects by "Kind/name"."""
    objects = yaml.load_all(helm("template", "ottla", CHART, *options, values=values), yaml.CSafeLoader)
    return {f"{each['kind']}/{each['metadata']['name']}": each for each in objects if each}


def pod(*options: str, **values: object) -> Json:
    return dict(render(*options, **values)["StatefulSet/ottla"]["spec"]["template"]["spec"])


def settings(**values: object) -> dict[str, str]:
    [lines] = [each["data"]["server.properties"] for each in render(**values).values() if each["kind"] == "ConfigMap"]
    return dict(line.split("=", 1) for line in lines.splitlines())


def notes(values: str) -> str:
    return helm("install", "ottla", CHART, "--dry-run=client", "--set", values, values={}).partition("NOTES:")[2]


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

    def test_the_rack_comes_from_a_label_of_the_pod(self) -> None:
        def sources(**values: object) -> list[str]:
            variables = pod(**values)["containers"][0]["env"]
            return [each["valueFrom"]["fieldRef"]["fieldPath"] for each in variables if each["name"] == "POD_RACK"]

        self.assertEqual(sources(), ["metadata.labels['topology.kubernetes.io/zone']"])
        self.assertEqual(sources(rackLabel="example.org/rack"), ["metadata.labels['example.org/rack']"])
        self.assertEqual(sources(rackLabel=""), [])

    def test_more_nodes_have_the_same_pods(self) -> None:
        values = {"tls": {"enabled": True, "existingSecret": "mine"}, "auth": {"users": {"admin": "a"}}, "external": {"enabled": True}}
        three, four = (render(replicas=count, **values)["StatefulSet/ottla"]["spec"]["template"] for count in (3, 4))
        self.assertEqual(three, four)

    def test_settings_of_all_types_become_one_line_each(self) -> None:
        config = {"big": 10_000_000_000, "list": ["a", "b"], "off": False, "text": ' "a"\\\nb"', "unset": None, "zero": 0}
        objects = render("--set", "config.num.partitions=6", config=config)
        [lines] = [each["data"]["server.properties"] for each in objects.values() if each["kind"] == "ConfigMap"]
        self.assertEqual(lines.splitlines()[-6:],
                         ["big=10000000000", "list=a,b", "num.partitions=6", "off=false", r'text=\u0020\"a\"\\\nb\"', "zero=0"])

    def test_users_imply_acls(self) -> None:
        for auth in ({"users": {"admin": "a"}}, {"existingSecret": "mine"}):
            self.assertIn("authorizer.class.name", settings(auth=auth))
        self.assertNotIn("authorizer.class.name", settings())
        # A node refuses super.users without an authorizer, unless the authorizer is set to nothing.
        self.assertEqual(settings(auth={"users": {"admin": "a"}, "acls": False})["authorizer.class.name"], "")

    def test_clients_create_no_topics_by_using_them(self) -> None:
        self.assertEqual(settings()["auto.create.topics.enable"], "false")
        self.assertEqual(settings(config={"auto.create.topics.enable": True})["auto.create.topics.enable"], "true")

    def test_the_nodes_and_prometheus_get_the_same_token(self) -> None:
        monitoring = {"podMonitor": True, "tokenSecret": "scraper"}
        source = {"name": "scraper", "key": "token"}
        self.assertIn({"name": "KAFKA_OTTLA_METRICS_SECRET", "valueFrom": {"secretKeyRef": source}},
                      pod(monitoring=monitoring)["containers"][0]["env"])
        [endpoint] = render(monitoring=monitoring)["PodMonitor/ottla"]["spec"]["podMetricsEndpoints"]
        self.assertEqual(endpoint["authorization"], {"credentials": source})

    def test_a_backup_adds_a_cron_job_and_leaves_the_nodes_alone(self) -> None:
        backup = {"schedule": "0 * * * *", "maxAge": "3h", "bucket": "s3://b/p", "storeSecret": "keys", "extraArgs": ["--exclude=a$(B)"]}
        auth = {"users": {"admin": "a"}}
        objects = render(backup=backup, auth=auth)
        job = objects.pop("CronJob/ottla-backup")["spec"]["jobTemplate"]["spec"]["template"]
        self.assertEqual(objects, render("--set", "backup=null", auth=auth))
        self.assertFalse(objects["Service/ottla"]["spec"]["selector"].items() <= job["metadata"]["labels"].items())
        [container] = job["spec"]["containers"]
        self.assertEqual(container["args"][1:],
                         ["--path=s3://b/p", "--max-age=3h", "--store-config=/mnt/ottla/store/store.properties", "--exclude=a$$(B)"])
        for named in (container["volumeMounts"], job["spec"]["volumes"]):
            self.assertEqual([each["name"] for each in named], ["tmp", "run", "config", "users", "store"])
        self.assertIs(render(backup=backup, stopped=True)["CronJob/ottla-backup"]["spec"]["suspend"], True)

    def test_a_backup_whose_pod_cannot_start_ends_at_a_deadline(self) -> None:
        backup = {"schedule": "0 * * * *", "maxAge": "3h", "bucket": "s3://b/p"}
        for given, seconds in ((None, 3 * 3600), (10_000_000, 10_000_000)):
            job = render(backup=backup | {"activeDeadlineSeconds": given})["CronJob/ottla-backup"]["spec"]["jobTemplate"]
            self.assertEqual(job["spec"]["activeDeadlineSeconds"], seconds)

    def test_the_pods_of_jobs_take_labels_and_annotations(self) -> None:
        values = {"backup": {"schedule": "0 * * * *", "maxAge": "3h", "bucket": "s3://b/p"}, "provisioning": {"topics": [{"name": "a"}]}}
        plain = render(**values)
        objects = render(jobs={"podLabels": {"client": "true"}, "podAnnotations": {"inject": "false"}}, **values)
        [renamed] = objects.keys() - plain.keys()
        for job in (objects[renamed], objects["CronJob/ottla-backup"]["spec"]["jobTemplate"]):
            metadata = job["spec"]["template"]["metadata"]
            self.assertEqual((metadata["labels"]["client"], metadata["annotations"]), ("true", {"inject": "false"}))
        self.assertEqual(objects["StatefulSet/ottla"], plain["StatefulSet/ottla"])

    def test_declared_topics_get_a_job_and_leave_the_nodes_alone(self) -> None:
        topic = {"name": "orders", "partitions": 6, "config": {"retention.ms": 604_800_000, "cleanup": {"policy": ["compact", "delete"]}}}
        plain, declared = render(), render(provisioning={"topics": [topic]})
        _, files, job = sorted(declared.keys() - plain.keys())
        self.assertEqual({name: declared[name] for name in plain}, plain)
        self.assertEqual(yaml.safe_load(declared[files]["data"]["topics.yaml"])["spec"],
                         {"partitions": 6, "replicas": None, "config": {"retention.ms": "604800000", "cleanup.policy": "compact,delete"}})
        self.assertNotIn(job, render(provisioning={"topics": [topic | {"partitions": 7}]}))
        self.assertNotIn(job, render(provisioning={"topics": [topic]}, image={"tag": "other"}))

    def test_argo_cd_applies_a_revert_without_pruning(self) -> None:
        first = render(provisioning={"topics": [{"name": "a"}]})
        [job] = [each for each in first.values() if each["kind"] == "Job"]
        self.assertEqual(job["metadata"].get("annotations"),
                         {"argocd.argoproj.io/hook": "Sync", "argocd.argoproj.io/hook-delete-policy": "BeforeHookCreation"})
        # Only a changed object that is no hook starts a sync.
        for second in (render(provisioning={"topics": [{"name": "b"}]}), render(provisioning={"topics": [{"name": "a"}], "force": True})):
            live = first | second
            self.assertTrue([name for name, each in first.items() if each is not job and each != live[name]])

    def test_provisioning_refuses_a_secret_and_more_replicas_than_nodes(self) -> None:
        with self.assertRaisesRegex(Refused, "name it in provisioning.secrets"):
            render(provisioning={"resources": "apiVersion: v1\nkind: Secret\n"})
        with self.assertRaisesRegex(Refused, "would wait for 4 nodes"):
            render(provisioning={"topics": [{"name": "orders", "replicationFactor": 4}]})

    def test_monitoring_has_the_alerts_and_the_dashboard_unchanged(self) -> None:
        alerts, dashboard = ROOT / "package/monitoring/alerts.yml", ROOT / "package/monitoring/dashboard.json"
        objects = render("--set-file", f"monitoring.alerts={alerts},monitoring.dashboard={dashboard}",
                         monitoring={"podMonitor": True, "labels": {"release": "prometheus"}})
        self.assertEqual(objects["PrometheusRule/ottla"]["spec"], yaml.safe_load(alerts.read_text()))
        self.assertEqual(objects["ConfigMap/ottla-dashboard"]["data"]["ottla.json"], dashboard.read_text())
        self.assertEqual(objects["PodMonitor/ottla"]["metadata"]["labels"]["release"], "prometheus")
        self.assertEqual(objects["PodMonitor/ottla"]["spec"]["selector"], objects["StatefulSet/ottla"]["spec"]["selector"])

    def test_the_schema_registry_gets_a_port_of_the_service_for_clients(self) -> None:
        self.assertNotIn("8081", str(render()) + str(render("--set", "schemas=null")))
        objects = render(schemas={"enabled": True})
        self.assertIn({"name": "tcp-schemas", "port": 8081, "targetPort": "schemas"}, objects["Service/ottla"]["spec"]["ports"])
        self.assertIn({"name": "schemas", "containerPort": 8081}, pod(schemas={"enabled": True})["containers"][0]["ports"])
        self.assertIn("ottla.schemas.listener=0.0.0.0:8081", str(objects))
        self.assertRegex(notes("schemas.enabled=true,tls.enabled=true"), r"registry is at https://ottla\.\S+:8081")

    def test_a_hyphen_stands_for_no_storage_class(self) -> None:
        for name, expected in {"-": "", "fast": "fast", "": None}.items():
            [claim] = render(storage={"className": name})["StatefulSet/ottla"]["spec"]["volumeClaimTemplates"]
            self.assertEqual(claim["spec"].get("storageClassName"), expected)

    def test_values_may_be_written_as_for_other_charts(self) -> None:
        spec = pod(image={"tag": "sha256:0a1b"}, imagePullSecrets=["a", {"name": "b"}], podSecurityContext={"enabled": False},
                   securityContext={"enabled": True}, topologySpreadConstraints=[{"maxSkew": 1}])
        self.assertEqual(spec["containers"][0]["image"], "ottla@sha256:0a1b")
        self.assertEqual(spec["imagePullSecrets"], [{"name": "a"}, {"name": "b"}])
        self.assertEqual(spec["securityContext"], {})
        self.assertEqual(spec["containers"][0]["securityContext"], pod()["containers"][0]["securityContext"])
        self.assertEqual(spec["topologySpreadConstraints"][0]["labelSelector"], render()["StatefulSet/ottla"]["spec"]["selector"])

    def test_openshift_chooses_the_ids_that_the_user_leaves(self) -> None:
        context = pod("--api-versions", "security.openshift.io/v1", podSecurityContext={"fsGroup": 7})["securityContext"]
        self.assertEqual([context.get(key) for key in ("runAsUser", "runAsGroup", "fsGroup", "runAsNonRoot")], [None, None, 7, True])

    def test_the_pause_between_restarts_is_part_of_readiness(self) -> None:
        for controllers, expected in {3: (30, 0), 1: (0, 30)}.items():
            nodes = render(controllers=controllers)["StatefulSet/ottla"]["spec"]
            probe = nodes["template"]["spec"]["containers"][0]["readinessProbe"]
            self.assertEqual((probe.get("initialDelaySeconds"), nodes["minReadySeconds"]), expected)

    def test_the_default_request_gives_way_to_a_lower_limit(self) -> None:
        for limit, request in {"1Gi": "1Gi", 4_000_000_000: "1280Mi"}.items():
            self.assertEqual(pod(resources={"limits": {"memory": limit}})["containers"][0]["resources"]["requests"]["memory"], request)

    def test_doubtful_values_get_a_warning(self) -> None:
        self.assertNotIn("Warning", notes("replicas=3"))
        self.assertNotIn("Warning", notes("heap=1g,resources.requests.memory=2304Mi,resources.limits.memory=2.25Gi"))
        for values, message in {
            "heap=1g,resources.limits.memory=2Gi": "limits.memory is 2Gi.*2304Mi",
            "heap=4g": "requests.memory is 1280Mi.*8448Mi",
            "jvmOptions=-XX:MaxRAMPercentage=75": "has no effect",
            "extraEnv[0].name=KAFKA_CFG_ADVERTISED_LISTENERS": "overrides advertised.listeners",
            "global.storageClass=fast": "ignores global.storageClass",
        }.items():
            with self.subTest(values):
                self.assertRegex(notes(values), message)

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
            "external.enabled=true": "without TLS or without logins",
            "external.enabled=true,auth.users.admin=a": "without TLS or without logins",
            "external.enabled=true,tls.enabled=true": "needs the outside addresses",
            "config.log.dirs=/tmp": "the chart decides log.dirs",
            "plugins.a.image=b": "an image and a path",
            "monitoring.alerts=alerts.yml": "--set-file",
            "heap=4g,resources.limits.memory=2Gi": "set it to 8448Mi",
            "jvmOptions=-Xmx2G,resources.limits.memory=2Gi": "heap of 2048 MiB",
            "extraEnv[0].name=KAFKA_HEAP_OPTS,extraEnv[0].value=-Xms1g": "set heap=1024m",
            "jvmOptions=-XX:MaxHeapSize=4g,resources.limits.memory=2Gi": "heap of 4096 MiB",
            "heap=16m": "48m at least",
            "resources.limits.memory=2048m": "too little for a heap",
            "resources.requests.memory=2GB": "such as 2Gi",
            "resources.limits.cpu=0.1": "requests.cpu is 250m, above the limit",
            "resources.memory=2Gi": "'memory' not allowed",
            "storage.size=0Gi": "such as 10Gi",
            "image.repository=registry.test:5000/ottla:v1": "the tag in image.tag",
            "auth.existingSecret=x{{ .Release.Name }}": "fills in no templates",
            "backup.schedule=@daily,backup.maxAge=2d": "either backup.bucket or backup.existingClaim",
            "backup.schedule=@daily,backup.existingClaim=a": "needs backup.maxAge",
            "securityContext.fsGroup=1": "move fsGroup to podSecurityContext",
            "podSecurityContext.readOnlyRootFilesystem=true": "to securityContext",
            "securityContext.runAsUser=0": "runAsNonRoot forbids",
            "securityContext.privileged=true": "allowPrivilegeEscalation=true",
            "extraEnv[0].name=OTTLA_OPTS": "use the value jvmOptions",
            "extraEnv[0].name=POD_NAME": "the pod has already",
            "extraEnv[0].name=A,extraEnv[0].value=1": "extraEnv/0/value",
            "extraVolumes[0].name=config": "the pod has already",
            "extraVolumeMounts[0].name=tmp,extraVolumeMounts[0].mountPath=/tmp": "the pod has already",
            "extraVolumeMounts[0].name=a,extraVolumeMounts[0].mountPath=/a": "add it to extraVolumes",
            "replicas=1,controllers=1,config.offsets.topic.replication.factor=3": "no such topic can be created",
            "config.ottla.console.listener=localhost:9404": "uses that port",
            "schemas.enabled=true,config.ottla.console.listener=8081": "uses that port",
            "config.ottla.schemas.listener=:8081": "the chart decides ottla.schemas.listener",
            "external.enabled=true,external.firstNodePort=65534": "above 65535",
            "external.sourceRanges={192.0.2.1}": "a network such as",
        }.items():
            with self.subTest(values), self.assertRaisesRegex(Refused, message):
                render("--set", values)
