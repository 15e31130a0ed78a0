"""Takes the place of scheduler, kubelet and DNS. Kubernetes' own controllers decide which pods start and stop."""

import base64
import itertools
import os
import re
import shutil
import subprocess
import threading
import time
import urllib.error
import urllib.request
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from control_plane import MACHINE, WORK, Json, Release, run

HOSTS = WORK / "hosts"
NUMBERS = itertools.count(2)


class Pod:
    """Runs a pod's commands, in a network namespace with a new address."""

    def __init__(self, release: Release, pod: Json) -> None:
        self.release, self.metadata, self.spec = release, pod["metadata"], pod["spec"]
        self.name = self.metadata["name"]
        self.container = self.spec["containers"][0]
        self.is_ready = self.is_stopping = self.has_ended = False
        number = next(NUMBERS)
        self.address = f"10.77.0.{number}"
        self.folder = WORK / f"pod{number}"
        (self.folder / "root").mkdir(parents=True)
        self.network = self.folder / "network"
        self.network.touch()
        run("unshare", f"--net={self.network}", "ip", "-batch", "-", text=f"""link set lo up
            link add name eth0 type veth peer name pod{number} netns {os.getpid()}
            address add {self.address}/16 dev eth0
            link set eth0 up""")
        run("ip", "link", "set", f"pod{number}", "up", "master", "pods")
        self.volumes = {volume["name"]: self.make_volume(volume) for volume in self.spec["volumes"]}
        for first in self.spec.get("initContainers", []):
            run(*self.inside(first, first["command"]))
        with open(self.folder / "log", "w") as log:
            self.process = subprocess.Popen(self.inside(self.container, self.container["command"]), stdout=log, stderr=log)

    def make_volume(self, volume: Json) -> Path:
        folder, files = self.folder / volume["name"], {}
        if "persistentVolumeClaim" in volume:
            claim = self.release.get("persistentvolumeclaims/" + volume["persistentVolumeClaim"]["claimName"])
            folder = WORK / claim["metadata"]["uid"]
            (folder / "lost+found").mkdir(mode=0o700, parents=True, exist_ok=True)
        elif "configMap" in volume:
            source = self.release.get("configmaps/" + volume["configMap"]["name"])
            files = {name: text.encode() for name, text in source.get("data", {}).items()}
            files |= decoded(source.get("binaryData", {}))
        elif "secret" in volume:
            files = decoded(self.release.get("secrets/" + volume["secret"]["secretName"])["data"])
        folder.mkdir(exist_ok=True)
        shutil.chown(folder, group=self.spec["securityContext"]["fsGroup"])
        folder.chmod(0o2775)
        # A kubelet also makes links into a hidden folder.
        for name, content in files.items():
            (folder / "..data").mkdir(exist_ok=True)
            (folder / "..data" / name).write_bytes(content)
            (folder / name).symlink_to(f"..data/{name}")
        return folder

    def inside(self, container: Json, command: Sequence[str]) -> list[str | Path]:
        """Returns the command line that runs a command in a container."""
        fields = {"metadata.name": self.name, "status.hostIP": MACHINE,
                  # Kubernetes can copy this label from the machine. Each pod is taken to have a zone of its own.
                  "metadata.labels['topology.kubernetes.io/zone']": f"zone-of-{self.name}"}
        variables: dict[str, str] = {}
        for each in container.get("env", []):
            variables[each["name"]] = (fields[each["valueFrom"]["fieldRef"]["fieldPath"]] if "valueFrom" in each
                                       else expanded(each["value"], variables))
        mounts = [part for each in container["volumeMounts"]
                  for part in (self.volumes[each["name"]], each["mountPath"], "ro" if each.get("readOnly") else "rw")]
        return ["nsenter", f"--net={self.network}", "unshare", "--mount", Path(__file__).with_name("enter"),
                self.folder / "root", "{runAsUser}:{runAsGroup}".format(**self.spec["securityContext"]), HOSTS, *mounts, "--",
                *(f"{name}={value}" for name, value in variables.items()), *(expanded(word, variables) for word in command)]

    def execute(self, *command: str) -> str:
        return run(*self.inside(self.container, command))

    def ask(self, path: str, port: str = "metrics") -> tuple[int | None, str]:
        """Returns the status and the text of a page."""
        number = next(each["containerPort"] for each in self.container["ports"] if each["name"] == port)
        try:
            with urllib.request.urlopen(f"http://{self.address}:{number}{path}", timeout=5) as answer:
                return answer.status, answer.read().decode()
        except urllib.error.HTTPError as error:
            with error:
                return error.code, error.read().decode()
        except OSError as error:
            return None, str(error)

    def passes(self, probe: str) -> bool:
        request = self.container[probe]["httpGet"]
        return self.ask(request["path"], request["port"])[0] == 200

    def log(self) -> str:
        return (self.folder / "log").read_text()

    def follow(self, pod: Json) -> None:
        """Stops the process of a deleted pod, and reports the pod's state."""
        if "deletionTimestamp" in pod["metadata"] and not self.is_stopping:
            self.is_stopping = True
            self.process.terminate()
        code = self.process.poll()
        if code is None:
            is_ready = "readinessProbe" in self.container and not self.is_stopping and self.passes("readinessProbe")
            if is_ready != self.is_ready:
                self.is_ready = is_ready
                self.report("Running")
        elif self.is_stopping:
            self.end()
            self.release.call("DELETE", f"pods/{self.name}?gracePeriodSeconds=0")
        else:
            assert self.spec["restartPolicy"] == "Never", f"{self.name} has ended by itself:\n{self.log()}"
            self.end()
            self.report("Failed" if code else "Succeeded")

    def report(self, phase: str) -> None:
        now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        ready = {"type": "Ready", "status": str(self.is_ready), "lastTransitionTime": now}
        self.release.call("PATCH", f"pods/{self.name}/status", {"status": {"phase": phase, "conditions": [ready]}})

    def end(self) -> None:
        self.has_ended, self.is_ready = True, False
        self.process.kill()
        self.process.wait()
        run("ip", "link", "delete", self.folder.name)
        run("umount", self.network)


def decoded(data: dict[str, str]) -> dict[str, bytes]:
    return {name: base64.b64decode(text) for name, text in data.items()}


def expanded(text: str, variables: dict[str, str]) -> str:
    return re.sub(r"\$\$|\$\((\w+)\)", lambda found: variables.get(found[1], found[0]) if found[1] else "$", text)


class Machine:
    """Runs the pods of one release, on a thread of its own."""

    def __init__(self, release: Release) -> None:
        self.release = release
        # All pods that have run, by their uid.
        self.pods: dict[str, Pod] = {}
        # The names of pods that stay pending, as if no machine had room for them.
        self.held_back: set[str] = set()
        HOSTS.touch()
        run("mount", "--bind", HOSTS, "/etc/hosts")
        self.closing = threading.Event()
        self.thread = ThreadPoolExecutor(1)
        self.work = self.thread.submit(self.serve)

    def serve(self) -> None:
        while not self.closing.wait(0.2):
            for pod in self.release.get("pods")["items"]:
                name, uid = pod["metadata"]["name"], pod["metadata"]["uid"]
                if uid in self.pods:
                    if not self.pods[uid].has_ended:
                        self.pods[uid].follow(pod)
                elif name not in self.held_back and self.has_claims(pod):
                    self.release.call("POST", f"pods/{name}/binding", {"metadata": {"name": name}, "target": {"name": "machine"}})
                    self.pods = self.pods | {uid: Pod(self.release, pod)}
            # One write of a fixed length, so that readers never find the file empty.
            with open(HOSTS, "r+") as hosts:
                hosts.write("\n".join(["127.0.0.1 localhost", *self.names()]).ljust(4000, "\n"))

    def has_claims(self, pod: Json) -> bool:
        claims = [self.release.get("persistentvolumeclaims/" + volume["persistentVolumeClaim"]["claimName"])
                  for volume in pod["spec"]["volumes"] if "persistentVolumeClaim" in volume]
        return all(claim and "deletionTimestamp" not in claim["metadata"] for claim in claims)

    def names(self) -> Iterator[str]:
        """Yields the lines of /etc/hosts. A Service's name, and that in its annotation "host", lead straight to its pods."""
        for service, pod in itertools.product(self.release.get("services")["items"], self.running()):
            spec, metadata = service["spec"], service["metadata"]
            if spec["selector"].items() <= pod.metadata["labels"].items() and (pod.is_ready or spec.get("publishNotReadyAddresses")):
                prefix = pod.name + "." if pod.spec["subdomain"] == metadata["name"] else ""
                outside = metadata["annotations"].get("host", "")
                yield f"{pod.address} {prefix}{metadata['name']}.{self.release.namespace}.svc.cluster.local {outside}"

    def running(self) -> list[Pod]:
        return [pod for pod in self.pods.values() if not pod.has_ended]

    def check(self) -> None:
        """Raises the failure that has ended the thread, if any."""
        if self.work.done():
            self.work.result()

    def close(self) -> None:
        self.closing.set()
        self.thread.shutdown()
        for pod in self.running():
            pod.end()
        self.check()
