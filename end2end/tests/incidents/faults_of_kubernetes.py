"""Pods that Kubernetes doesn't create, place or leave running."""

from catalog import incident
from ensembles import Own, Plain, on_node, probe
from faults_at_start import misconfigured

TOO_MUCH = {"resources": {"requests": {"cpu": "500"}}}
PASSWORD = {"env": [{"name": "PASSWORD", "valueFrom": {"secretKeyRef": {"name": "login", "key": "password"}}}]}
SHORT_PROBE = {"livenessProbe": {"tcpSocket": {"port": 2181}, "periodSeconds": 2, "failureThreshold": 2}}
misconfigured("image_missing", "image_gone", "image that exists", "awslabs/data-on-eks#927", container={"image": "127.0.0.1:1/zookeeper:3.9.7"})
misconfigured("secret_missing", "object_missing", "create it", None, container=PASSWORD)
misconfigured("node_too_small", "nodes_lack_resources", "requests", "bitnami/charts#11188", container=TOO_MUCH)
misconfigured("node_selector_unmet", "no_node_fits", "provide a node", "strimzi/strimzi-kafka-operator#9068", pod={"nodeSelector": {"disk": "fast"}})
misconfigured("probe_kills_starting_member", "killed_by_probe", "probe", "pravega/zookeeper-operator#491", container=SHORT_PROBE, prelude="sleep 30")
misconfigured("memory_limit", "memory_limit_reached", "memory limit", "IBM/event-streams#7", container={"resources": {"limits": {"memory": "48Mi"}}}, flags="-Xms128m -XX:+AlwaysPreTouch")


@incident(Plain, 1, "volume_unavailable", "no_quorum", "StorageClass", "Yolean/kubernetes-kafka#268", is_running=False)
def claim_unbound(zk):
    zk.start(claim={"storageClassName": "absent"})
    yield
    zk.kubectl("delete", "statefulset,pvc", "--all")
    zk.start()


@incident(Own, 3, "quota_exceeded", "at_risk", "quota raised", "stackabletech/zookeeper-operator#691")
def quota_refuses_pod(zk):
    zk.create("ResourceQuota", "team", spec={"hard": {"pods": "2"}})
    zk.delete_pods(2)
    yield
    zk.kubectl("delete", "resourcequota", "team")
    # The controller's back-off has grown meanwhile.
    zk.kubectl("annotate", "statefulset", "zk", "quota=raised")


@incident(Plain, 1, "pod_refused", "no_quorum", "the rule", "pravega/zookeeper-operator#284")
def pod_security_refuses_pod(zk):
    on_node("kubectl", "label", "namespace", zk.namespace, "pod-security.kubernetes.io/enforce=restricted")
    zk.delete_pods()
    yield
    on_node("kubectl", "label", "namespace", zk.namespace, "pod-security.kubernetes.io/enforce-")
    zk.kubectl("annotate", "statefulset", "zk", "rule=changed")


@incident(Plain, 3, "voters_scaled_away", "no_quorum", "replicas back", "bitnami/charts#4614", is_running=False)
def read_only_minority(zk):
    zk.start(replicas=1, flags="-Dreadonlymode.enabled=true")
    yield
    assert zk.status()["voters"] == 3
    zk.kubectl("scale", "statefulset/zk", "--replicas=3")


@incident(Plain, 5, "voters_scaled_away", "no_quorum", "replicas back", "stackabletech/zookeeper-operator#176", is_running=False)
def more_servers_listed_than_run(zk):
    zk.start(replicas=2)
    yield
    zk.kubectl("scale", "statefulset/zk", "--replicas=5")


@incident(Plain, 3, "awaits_ready_pod", "no_quorum", "passes without a quorum", "bitnami/charts#25931 (the same deadlock in RabbitMQ)", is_running=False)
def ordered_start_awaits_quorum(zk):
    zk.start(container={"readinessProbe": probe("srvr", "Mode")}, policy="OrderedReady")
    yield
    zk.redeploy(container={"readinessProbe": probe("ruok", "imok")}, policy="OrderedReady")


@incident(Plain, 1, "killed_by_probe", "no_quorum unknown degraded", "correct the probe", "pravega/zookeeper-operator#516", is_running=False)
def probe_command_not_allowed(zk):
    container = {"livenessProbe": probe("ruok", "imok") | {"initialDelaySeconds": 20, "failureThreshold": 1}}
    zk.start(container=container, config="4lw.commands.whitelist=srvr")
    yield
    zk.redeploy(container={"livenessProbe": probe("ruok", "imok") | {"initialDelaySeconds": 60}})
