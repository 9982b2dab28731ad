"""The ensembles that incidents happen to, each in a namespace of its own, and the ways to reach into them."""

import json
import os
import subprocess

from kazoo.client import KazooClient
from panel import CLUSTER, wait_for
from recorder import ask

IMAGE = "docker.io/local/zookeeper"


def on_node(verb, *arguments, stdin=None, check=True):
    command = [os.environ["INCIDENTS_NODE_SCRIPT"], verb, CLUSTER, *arguments]
    result = subprocess.run(command, input=stdin or b"", capture_output=True, check=False)
    assert result.returncode == 0 or not check, f"{' '.join(arguments)[:200]}: {result.stderr.decode()[:600]}"
    return result.stdout.decode(errors="replace")


def probe(word, response):
    """Returns a probe that passes if the four-letter command gets this response."""
    command = ["sh", "-c", f"echo {word} | busybox nc 127.0.0.1 2181 | grep -q {response}"]
    return {"exec": {"command": command}, "periodSeconds": 5, "timeoutSeconds": 5}


class Ensemble:
    """Members are numbered as their pods are, from 0."""

    def __init__(self, panel, namespace, members):
        self.panel, self.namespace, self.members = panel, namespace, range(members)
        self.path = f"ensembles/{CLUSTER}/{namespace}/zk"
        self.undo_on_node = []
        on_node("kubectl", "create", "namespace", namespace)

    def remove(self):
        self.undo()
        self.kubectl("delete", "zookeeperclusters.zookeeper.pravega.io,statefulsets", "--all", "--timeout=60s", check=False)
        self.kubectl("delete", "pods", "--all", "--grace-period=1", "--wait=false", check=False)
        on_node("kubectl", "delete", "namespace", self.namespace, "--wait=false")

    def kubectl(self, *arguments, **options):
        return on_node("kubectl", "--namespace", self.namespace, *arguments, **options)

    def create(self, kind, name, api_version="v1", **fields):
        self.kubectl("apply", "-f", "-", stdin=json.dumps({"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, **fields}).encode())

    def shell(self, member, script):
        return self.kubectl("exec", f"zk-{member}", "--", "sh", "-ec", script)

    def delete_pods(self, *members):
        """Returns once the pods are gone. kubectl's own wait can miss that, and then waits for their successors."""
        names = [f"zk-{member}" for member in members or self.members]

        def uids():
            return set(self.kubectl("get", "pod", "--ignore-not-found", "-o", "custom-columns=:.metadata.uid", *names).split())

        before = uids()
        self.kubectl("delete", "pod", "--ignore-not-found", "--grace-period=1", "--wait=false", *names)
        wait_for("the pods to go", 120, lambda: not before & uids())

    def address(self, member):
        return self.kubectl("get", "pod", f"zk-{member}", "-o", "jsonpath={.status.podIP}", check=False)

    def mode(self, member):
        address = self.address(member)
        response = ask(address, "srvr") if address else None
        return response.split("Mode: ")[1].split()[0] if response and "Mode: " in response else None

    def await_serving(self):
        def all_serve():
            return all(self.mode(member) in ("leader", "follower", "standalone") for member in self.members)

        wait_for("all members to serve", 420, all_serve)

    def find(self, mode):
        return wait_for(f"a {mode}", 120, lambda: [member for member in self.members if self.mode(member) == mode])[-1]

    def connect(self, member=0):
        client = KazooClient(f"{self.address(member)}:2181", timeout=30)
        client.start(90)
        return client

    def volume(self, member):
        """Returns the folder of the member's volume on the node."""
        name = self.kubectl("get", "pvc", f"data-zk-{member}", "-o", "jsonpath={.spec.volumeName}")
        folder = self.kubectl("get", "pv", name, "-o", "jsonpath={.spec.hostPath.path}")
        assert "hostpath" in folder, folder
        return folder

    def in_volume(self, member, script):
        return on_node("in", "sh", "-euc", f'cd "$0"; {script}', self.volume(member))

    def change_node(self, script, undo):
        self.undo_on_node.append(undo)
        on_node("in", "sh", "-euc", script)

    def undo(self):
        while self.undo_on_node:
            on_node("in", "sh", "-c", self.undo_on_node.pop(), check=False)

    def drop_packets(self, source, target, how="-j DROP"):
        rule = f"FORWARD -s {self.address(source)} -d {self.address(target)} {how}"
        self.change_node(f"iptables -w 5 -I {rule}", f"iptables -w 5 -D {rule}")

    def status(self):
        return self.panel.get(self.path)

    def change(self, action, state="succeeded", **body):
        self.panel.finish(self.panel.start(f"{self.path}/{action}", body), state)

    def follow(self, finding, action, **body):
        """Does what the finding's first remedy offers, which must be this action. None is offered while a crashing member briefly serves."""

        def offer():
            for current in self.status()["findings"]:
                is_same = (current["kind"], current["diagnosis"]["cause"]) == (finding["kind"], finding["diagnosis"]["cause"])
                remedies = current["diagnosis"]["remedies"]
                if is_same and remedies and remedies[0]["action"] == action:
                    return remedies[0]
            return None

        remedy = wait_for(f"the remedy {action} of {finding}", 60, offer)
        member = {"member": remedy["member"]} if remedy["member"] else {}
        self.change(action.replace("_", "-"), **member, **body)


class Own(Ensemble):
    """Created by Menagerie."""

    driver, title = "stateful_set", "own"

    def start(self):
        request = {"cluster": CLUSTER, "namespace": self.namespace, "name": "zk", "members": len(self.members), "version": "3.9.7"}
        size = {"cpu": "20m", "memory": "384Mi", "heapMb": 128, "storage": "1Gi"}
        self.panel.finish(self.panel.start("ensembles", {**request, **size, "driver": self.driver}))


class Pravega(Own):
    driver = title = "pravega"


class Plain(Ensemble):
    """A StatefulSet as people write it."""

    title = "plain"

    def start(self, version="3.9.7", config="", servers=None, flags="", prelude="", container=None, pod=None, claim=None, replicas=None, service=None, policy="Parallel"):
        """Applies the manifests. `prelude` runs in the container before the server."""
        labels = {"app": "zookeeper"}
        listed = "".join(f"server.{member + 1}=zk-{member}.zk:2888:3888\n" for member in self.members if len(self.members) > 1)
        settings = "clientPort=2181\ndataDir=/data\ntickTime=2000\ninitLimit=10\nsyncLimit=5\n4lw.commands.whitelist=srvr,mntr,ruok\n"
        settings += f"electionPortBindRetry=30\nadmin.enableServer=false\n{listed if servers is None else servers}\n{config}\n"
        script = f"echo $((${{HOSTNAME##*-}} + 1)) >/data/myid\n{prelude}\nexec zkServer.sh start-foreground /config/zoo.cfg"
        ports = [{"name": "client", "port": 2181}]
        self.create("ConfigMap", "zk", data={"zoo.cfg": settings})
        self.create("Service", "zk", spec={"clusterIP": "None", "publishNotReadyAddresses": True, "selector": labels, "ports": ports, **(service or {})})
        server = {
            "name": "zookeeper",
            "image": f"{IMAGE}:{version}",
            "command": ["bash", "-c", script],
            "env": [{"name": "SERVER_JVMFLAGS", "value": f"-Dincident={self.namespace} {flags}"}],
            "ports": [{"name": "client", "containerPort": 2181}],
            # Without a request, a busy machine leaves the server no time even to log its fault.
            "resources": {"requests": {"cpu": "50m"}},
            "volumeMounts": [{"name": name, "mountPath": f"/{name}"} for name in ("data", "config", "secret")],
            **(container or {}),
        }
        volumes = [{"name": "config", "configMap": {"name": "zk"}}, {"name": "secret", "secret": {"secretName": "zk", "optional": True}}]
        spec = {"terminationGracePeriodSeconds": 1, "containers": [server], "volumes": volumes, **(pod or {})}
        storage = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "256Mi"}}, **(claim or {})}
        stateful_set = {
            "serviceName": "zk",
            "replicas": replicas or len(self.members),
            "podManagementPolicy": policy,
            "updateStrategy": {"type": "OnDelete"},
            "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": spec},
            "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": storage}],
        }
        self.create("StatefulSet", "zk", "apps/v1", spec=stateful_set)

    def redeploy(self, **options):
        self.start(**options)
        self.delete_pods()

    def set_secret(self, **files):
        self.create("Secret", "zk", stringData=files)

    def process(self, member):
        """Returns the ID of the member's JVM on the node."""
        candidates = on_node("in", "pgrep", "-f", "--", f"^java .*-Dincident={self.namespace} ").split()
        return next(pid for pid in candidates if f"HOSTNAME=zk-{member}\0" in on_node("in", "cat", f"/proc/{pid}/environ"))
