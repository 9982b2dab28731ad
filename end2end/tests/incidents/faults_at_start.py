"""Servers that can't start as they are configured."""

from catalog import incident
from ensembles import Plain


def misconfigured(name, cause, advice, source, members=1, **options):
    def play(zk):
        zk.start(**options)
        yield
        zk.redeploy()

    play.__name__ = name
    incident(Plain, members, cause, "no_quorum", advice, source, is_running=False)(play)


TWO_OTHERS = "server.2=zk-1.zk:2888:3888\nserver.3=zk-2.zk:2888:3888"
misconfigured("config_invalid", "config_invalid", "zoo.cfg", "confluentinc/cp-docker-images#142", config="syncLimit=5)")
misconfigured("jvm_option_invalid", "jvm_options_invalid", "JVM option", "apecloud/kubeblocks#9667", flags="-XX:+UseParNewGC")
misconfigured("myid_missing", "id_missing", "myid", "apecloud/kubeblocks-addons#392", servers=TWO_OTHERS, prelude="rm /data/myid")
misconfigured("id_not_listed", "id_unlisted", "server list", "pravega/zookeeper-operator#94", servers=TWO_OTHERS)
misconfigured("admin_port_taken", "admin_port_taken", "admin.serverPort", "bitnami/charts#21328", config="admin.enableServer=true", prelude="busybox httpd -p 8080 || busybox nc -lk -p 8080 -e true &")
misconfigured("client_port_taken", "port_taken", "port of its own", "apache/zookeeper#1674", config="admin.enableServer=true\nadmin.serverPort=2181")
misconfigured("data_not_writable", "data_forbidden", "writable", "bitnami/charts#12840", config="dataDir=/config/data")


@incident(Plain, 1, "sasl_login_failed", "no_quorum", "keytab", "confluentinc/kafka-images#93", is_running=False)
def keytab_missing(zk):
    module = "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true"
    zk.set_secret(jaas=f'Server {{ {module} keyTab="/keys/zk.keytab" principal="zookeeper/zk@SHOP.TEST"; }};')
    flags = "-Djava.security.auth.login.config=/secret/jaas -Djava.security.krb5.realm=SHOP.TEST -Djava.security.krb5.kdc=127.0.0.1"
    zk.start(flags=flags, config="authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider")
    yield
    zk.set_secret(jaas='Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_shop="one"; };')
    zk.delete_pods()


misconfigured("class_missing", "class_missing", "image", "apache/zookeeper#2233", prelude="rm /apache-zookeeper*/lib/metrics-core*")
misconfigured("start_script_hangs", "unknown", "log", "pravega/zookeeper-operator#548", prelude="until getent hosts absent.zk; do sleep 5; done")
misconfigured("same_myid", "id_address_mismatch", "myid files", "31z4/zookeeper-docker#115", members=3, prelude="echo 1 >/data/myid")
ROTATED = "echo $(((${HOSTNAME##*-} + 1) % 3 + 1)) >/data/myid"
misconfigured("myids_rotated", "id_address_mismatch", "myid files", "kubernetes-retired/contrib#2925", members=3, prelude=ROTATED)
misconfigured("java_agent_missing", "jvm_options_invalid", "JVM option", None, flags="-javaagent:/jmx-exporter.jar")
misconfigured("tls_port_without_netty", "config_invalid", "zoo.cfg", "streamnative/charts#987", config="secureClientPort=2281")
WITHOUT_PORT = "grep -v ^clientPort /config/zoo.cfg >/data/zoo.cfg; exec zkServer.sh start-foreground /data/zoo.cfg"
misconfigured("no_client_port", "no_client_port", "clientPort", "31z4/zookeeper-docker#78", members=3, prelude=WITHOUT_PORT)
