"""Kafka and three users of Curator's recipes, in pods. Each of the three can make a mistake."""

import subprocess
import tempfile
import threading
from functools import cache
from pathlib import Path

from ensembles import IMAGE, on_node

SOURCE = Path(__file__).with_name("applications")
ON_NODE = "/tmp/applications"
RECIPES = {"billing": "lock", "mailer": "queue", "storefront": "cache"}
INSTALLING = threading.Lock()


def install():
    """Puts the libraries and the compiled recipes on the node, once for all incidents."""
    with INSTALLING:
        copy_to_node()


@cache
def copy_to_node():
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["mvn", "-q", "-B", "-f", SOURCE / "pom.xml", "dependency:copy-dependencies", f"-DoutputDirectory={folder}"], check=True)
        subprocess.run(["javac", "--release", "25", "-cp", f"{folder}/*", "-d", folder, SOURCE / "Recipes.java"], check=True)
        archive = subprocess.run(["tar", "-C", folder, "-c", "."], capture_output=True, check=True).stdout
    on_node("in", "sh", "-ec", f"mkdir -p {ON_NODE}; tar -C {ON_NODE} -x", stdin=archive)


def workload(name, *arguments):
    """Returns the spec of a Deployment or a StatefulSet that runs a Java class."""
    container = {
        "name": name,
        "image": f"{IMAGE}:3.9.7",
        "command": ["java", "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", "/applications:/applications/*", *arguments],
        "env": [{"name": "JDK_JAVA_OPTIONS", "value": ""}],
        "volumeMounts": [{"name": "applications", "mountPath": "/applications"}],
    }
    pod = {"terminationGracePeriodSeconds": 1, "containers": [container], "volumes": [{"name": "applications", "hostPath": {"path": ON_NODE}}]}
    return {"selector": {"matchLabels": {"app": name}}, "template": {"metadata": {"labels": {"app": name}}, "spec": pod}}


def start_kafka(zk, address):
    settings = {"zookeeper.connect": f"{address}/kafka", "listeners": "PLAINTEXT://127.0.0.1:9092", "log.cleaner.enable": "false"}
    overrides = [word for key, value in settings.items() for word in ("--override", f"{key}={value}")]
    zk.create("StatefulSet", "kafka", "apps/v1", spec={"serviceName": "kafka", **workload("kafka", "kafka.Kafka", "/dev/null", *overrides)})


def start_recipes(zk, address, culprit):
    """Applies the three Deployments. Only `culprit` misbehaves."""
    for name, recipe in RECIPES.items():
        zk.create("Deployment", name, "apps/v1", spec=workload(name, "Recipes", address, recipe, str(name == culprit)))
