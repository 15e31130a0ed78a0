"""A machine of Kubernetes in qemu, since a kubelet changes the settings of its kernel.

Its only link leads to the tests' network namespace. The scheduler and CoreDNS run there, where they need no emulation.
"""

import hashlib
import io
import json
import os
import shutil
import tarfile
from pathlib import Path

from control_plane import CERTIFICATE, KUBECONFIG, MACHINE, SERVICES, WORK, control_plane, run, wait_for

SYSTEM = Path(os.environ["GUEST"]) / "system"
ADDRESS = "10.77.0.2"
PODS = "10.79.0.0/24"
VOLUMES = ["vda", "vdb", "vdc"]
PAUSE = "localhost/pause:1"

CONTAINERD = f"""version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "{PAUSE}"
disable_apparmor = true
cni = {{bin_dir = "/usr/lib/cni", conf_dir = "/etc/cni"}}
"""
NETWORK = {"cniVersion": "1.0.0", "name": "pods", "plugins": [
    {"type": "bridge", "isDefaultGateway": True, "hairpinMode": True, "ipam": {"type": "host-local", "subnet": PODS}}]}
KUBELET = {
    "apiVersion": "kubelet.config.k8s.io/v1beta1", "kind": "KubeletConfiguration",
    "authentication": {"anonymous": {"enabled": True}, "webhook": {"enabled": False}}, "authorization": {"mode": "AlwaysAllow"},
    "tlsCertFile": str(CERTIFICATE), "tlsPrivateKeyFile": str(CERTIFICATE.with_suffix(".key")),
    "clusterDNS": [MACHINE], "clusterDomain": "cluster.local", "resolvConf": ""}
# With this cache, a restarted pod's name leads to its old address for up to 30 s.
COREDNS = f""".:53 {{
    kubernetes cluster.local in-addr.arpa {{
        kubeconfig {KUBECONFIG} test
        ttl 30
    }}
    cache 30
}}
"""


def archive(files: dict[str, bytes]) -> bytes:
    result = io.BytesIO()
    with tarfile.open(fileobj=result, mode="w") as tar:
        for name, content in files.items():
            entry = tarfile.TarInfo(name)
            entry.size, entry.mode = len(content), 0o755
            tar.addfile(entry, io.BytesIO(content))
    return result.getvalue()


def pause_image() -> bytes:
    """Returns the image whose process holds a pod's namespaces. Without it, containerd would pull one."""
    layer = archive({"pause": (SYSTEM / "usr/bin/catatonit").read_bytes()})
    config = {"os": "linux", "architecture": "amd64", "config": {"Entrypoint": ["/pause", "-P"]},
              "rootfs": {"type": "layers", "diff_ids": [f"sha256:{hashlib.sha256(layer).hexdigest()}"]}}
    manifest = [{"Config": "config.json", "RepoTags": [PAUSE], "Layers": ["layer.tar"]}]
    return archive({"layer.tar": layer, "config.json": json.dumps(config).encode(), "manifest.json": json.dumps(manifest).encode()})


def make_disks() -> None:
    """Fills the root disk. The volumes stay empty, for the kubelet to format."""
    root = WORK / "guest"
    run("cp", "-a", SYSTEM, root)
    for folder in ("images", "etc/cni"):
        (root / folder).mkdir(exist_ok=True)
    shutil.copy(Path(__file__).parent / "kubelet/init", root)
    for program in ("kubelet", "kube-proxy"):
        shutil.copy(shutil.which(program) or program, root / "usr/bin")
    run("cp", "--parents", CERTIFICATE, CERTIFICATE.with_suffix(".key"), root)
    shutil.move(WORK / "ottla.tar", root / "images")
    (root / "images/pause.tar").write_bytes(pause_image())
    settings = {"containerd/config.toml": CONTAINERD, "cni/pods.conflist": json.dumps(NETWORK), "kubelet.json": json.dumps(KUBELET),
                "kubeconfig": KUBECONFIG.read_text(), "hosts": "127.0.0.1 localhost\n", "passwd": "root:x:0:0::/:/bin/sh\n",
                "machine-id": "1" * 32}
    for name, text in settings.items():
        (root / "etc" / name).write_text(text)
    run("mkfs.ext4", "-O", "^has_journal", "-d", root, WORK / "root.disk", "8G")
    run("truncate", "--size=1G", *(WORK / f"{name}.disk" for name in VOLUMES))


def qemu() -> list[str]:
    """The guest's clock counts a nanosecond for each instruction. So probes and timeouts hold, however slow the emulation is."""
    [kernel] = SYSTEM.glob("boot/vmlinuz-*")
    drives = {"root": "none", **dict.fromkeys(VOLUMES, "virtio")}
    return [
        "qemu-system-x86_64", "-accel", "tcg", "-icount", "shift=0", "-cpu", "Westmere", "-m", "5G",
        "-nodefaults", "-no-reboot", "-display", "none", "-serial", f"file:{WORK}/guest.log",
        "-monitor", f"unix:{WORK}/monitor,server=on,wait=off",
        "-nic", "tap,ifname=guest,script=no,downscript=no,model=virtio-net-pci",
        *(word for name, bus in drives.items() for word in ("-drive", f"id={name},if={bus},file={WORK}/{name}.disk,format=raw,cache=unsafe")),
        # The kernel has NVMe built in, so it needs no initial RAM disk.
        "-device", "nvme,drive=root,serial=root", "-kernel", str(kernel),
        "-append", f"root=/dev/nvme0n1 rw rootwait init=/init console=ttyS0 quiet panic=-1 ADDRESS={ADDRESS} "
                   "mitigations=off init_on_alloc=0 tsc=reliable no_timer_check"]


def offer_volumes() -> None:
    here = {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": ["guest"]}]}
    for name in VOLUMES:
        control_plane().call("POST", "/api/v1/persistentvolumes", {"metadata": {"name": name}, "spec": {
            "capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "local": {"path": f"/dev/{name}", "fsType": "ext4"},
            "nodeAffinity": {"required": {"nodeSelectorTerms": [here]}}}})


def is_ready() -> bool:
    control_plane().check_processes()
    node = control_plane().call("GET", "/api/v1/nodes/guest")
    return node and any(each["type"] == "Ready" and each["status"] == "True" for each in node["status"]["conditions"])


def boot() -> None:
    """Returns when the guest takes pods. From then on, this process reaches pods and Services by their names."""
    plane = control_plane()
    make_disks()
    run("ip", "-batch", "-", text=f"""tuntap add name guest mode tap
        link set guest up master pods
        route add {PODS} via {ADDRESS}
        route add {SERVICES} via {ADDRESS}""")
    plane.start(*qemu())
    plane.start("kube-scheduler", f"--kubeconfig={KUBECONFIG}", "--leader-elect=false", "--secure-port=0")
    (WORK / "Corefile").write_text(COREDNS)
    plane.start("coredns", f"-conf={WORK}/Corefile")
    (WORK / "resolv.conf").write_text(f"nameserver {MACHINE}\n")
    run("mount", "--bind", WORK / "resolv.conf", "/etc/resolv.conf")
    offer_volumes()
    wait_for("the kubelet is ready", is_ready, pause_s=2)
    # The controller that lifts a new machine's taint does not run, since it could take a slow guest for dead.
    plane.call("PATCH", "/api/v1/nodes/guest", {"spec": {"taints": None}})
