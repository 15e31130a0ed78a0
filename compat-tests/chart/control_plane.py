"""Helm, and Kubernetes without machines: etcd, the API server and its controllers, in the tests' own network."""

import atexit
import functools
import json
import os
import secrets
import ssl
import subprocess
import time
import urllib.error
import urllib.request
from collections.abc import Callable
from pathlib import Path
from typing import Any, TypeVar

Json = dict[str, Any]
T = TypeVar("T")

ROOT = Path(__file__).resolve().parents[2]
CHART = ROOT / "package/chart"
WORK = Path(os.environ["WORK"])
KUBECONFIG = WORK / "kubeconfig"
CERTIFICATE = WORK / "server.crt"
MACHINE = "10.77.0.1"
SERVER = f"https://{MACHINE}:6443"
SERVICES = "10.78.0.0/24"
CONTROLLERS = "statefulset,job,serviceaccount,pvc-protection"
DEADLINE_S = 300
if os.environ.get("GUEST"):
    CONTROLLERS += ",persistentvolume-binder,endpointslice,disruption"
    DEADLINE_S = 1800


class Refused(AssertionError):
    """A command or a request has failed."""


def run(*command: str | Path, text: str = "") -> str:
    done = subprocess.run(command, input=text, capture_output=True, text=True, timeout=2 * DEADLINE_S, check=False)
    if done.returncode:
        raise Refused(done.stdout + done.stderr)
    return done.stdout


def helm(*arguments: str | Path, values: Json) -> str:
    return run("env", f"HOME={WORK}", "helm", "--kubeconfig", KUBECONFIG, "--values", "-", *arguments,
               text=json.dumps(values, ensure_ascii=False))


def wait_for(what: str, read: Callable[[], T], pause_s: float = 0.2) -> T:
    """Calls read until it returns a true value, and returns that value."""
    end = time.monotonic() + DEADLINE_S
    while not (value := read()):
        assert time.monotonic() < end, f"not within {DEADLINE_S} s: {what}"
        time.sleep(pause_s)
    return value


class ControlPlane:
    def __init__(self) -> None:
        assert os.getpid() == 1, "the tests change the network and /etc/hosts; start them by compat-tests/chart/run"
        run("ip", "-batch", "-", text=f"""link set lo up
            link add name pods up address 02:00:00:00:00:01 type bridge
            address add {MACHINE}/16 dev pods""")
        key, certificate = CERTIFICATE.with_suffix(".key"), CERTIFICATE
        run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=test",
            "-addext", f"subjectAltName=IP:{MACHINE}", "-keyout", key, "-out", certificate)
        self.tls = ssl.create_default_context(cafile=certificate)
        self.token = secrets.token_hex()
        (WORK / "tokens").write_text(f"{self.token},test,test,system:masters\n")
        KUBECONFIG.write_text(json.dumps({
            "apiVersion": "v1", "kind": "Config", "current-context": "test",
            "clusters": [{"name": "test", "cluster": {"server": SERVER, "certificate-authority": str(certificate)}}],
            "users": [{"name": "test", "user": {"token": self.token}}],
            "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test"}}]}))

        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.start("etcd", f"--data-dir={WORK}/etcd", "--unsafe-no-fsync")
        self.start("kube-apiserver", "--etcd-servers=http://127.0.0.1:2379", f"--bind-address={MACHINE}",
                   f"--advertise-address={MACHINE}", f"--service-cluster-ip-range={SERVICES}", "--kubelet-preferred-address-types=InternalIP",
                   f"--tls-cert-file={certificate}", f"--tls-private-key-file={key}", f"--token-auth-file={WORK}/tokens",
                   f"--service-account-issuer={SERVER}", f"--service-account-key-file={certificate}",
                   f"--service-account-signing-key-file={key}", "--watch-cache=false")
        wait_for("the API server answers", self.is_up)
        self.start("kube-controller-manager", f"--kubeconfig={KUBECONFIG}", "--leader-elect=false", "--secure-port=0",
                   f"--flex-volume-plugin-dir={WORK}/flex", f"--controllers={CONTROLLERS}")

    def start(self, *command: str) -> None:
        with open(WORK / f"{command[0]}.log", "w") as log:
            self.processes[command[0]] = subprocess.Popen(command, stdout=log, stderr=log)
        atexit.register(self.processes[command[0]].kill)

    def check_processes(self) -> None:
        for name, process in self.processes.items():
            assert process.poll() is None, (WORK / f"{name}.log").read_text()

    def is_up(self) -> bool:
        self.check_processes()
        try:
            return self.call("GET", "/api/v1/namespaces/default/services/kubernetes") is not None
        except (OSError, Refused):
            return False

    def call(self, method: str, path: str, body: Json | None = None) -> Any:
        """Returns the answer, or None if the object does not exist."""
        kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
        request = urllib.request.Request(SERVER + path, json.dumps(body).encode() if body else None, method=method,
                                         headers={"Authorization": f"Bearer {self.token}", "Content-Type": kind})
        try:
            with urllib.request.urlopen(request, context=self.tls, timeout=DEADLINE_S) as answer:
                return json.load(answer)
        except urllib.error.HTTPError as error:
            with error:
                if error.code != 404:
                    raise Refused(error.read().decode()) from None
        return None


@functools.cache
def control_plane() -> ControlPlane:
    return ControlPlane()


class Release:
    """The release "ottla" in a new namespace, which admits only pods of the level "restricted"."""

    def __init__(self) -> None:
        self.namespace = "test-" + secrets.token_hex(3)
        self.values: Json = {}
        labels = {"pod-security.kubernetes.io/enforce": "restricted"}
        control_plane().call("POST", "/api/v1/namespaces", {"metadata": {"name": self.namespace, "labels": labels}})

    def apply(self, **changes: object) -> None:
        """Installs or upgrades, with the values of earlier calls and these."""
        helm("upgrade", "--install", "ottla", CHART, "--namespace", self.namespace, values=self.values | changes)
        self.values |= changes

    def call(self, method: str, path: str, body: Json | None = None) -> Any:
        group = {"statefulsets": "apis/apps", "cronjobs": "apis/batch"}.get(path.partition("/")[0], "api")
        return control_plane().call(method, f"/{group}/v1/namespaces/{self.namespace}/{path}", body)

    def get(self, path: str) -> Any:
        return self.call("GET", path)

    def is_rolled_out(self) -> bool:
        nodes = self.get("statefulsets/ottla")
        status = nodes["status"]
        return status.get("observedGeneration") == nodes["metadata"]["generation"] and all(
            status.get(count, 0) == nodes["spec"]["replicas"] for count in ("replicas", "updatedReplicas", "readyReplicas"))
