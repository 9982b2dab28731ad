use proptest::{prelude::*, test_runner::RngSeed};
use serde_json::json;

use super::*;

/// Three members of the official image, with data and logs on one claim.
#[derive(Clone)]
struct Case {
    spec: Value,
    maps: ConfigMaps,
    running: Running,
}

fn official() -> Case {
    let server = json!({
        "name": "zk",
        "image": "zookeeper:3.9.4",
        "env": [],
        "ports": [{"name": "tcp-client", "containerPort": 2181}],
        "volumeMounts": [
            {"name": "data", "mountPath": "/data", "subPath": "a"},
            {"name": "data", "mountPath": "/datalog", "subPath": "b"},
        ],
    });
    let spec = json!({
        "replicas": 3, "serviceName": "peers", "selector": {"matchLabels": {"app": "zk"}},
        "template": {"spec": {"containers": [server], "volumes": [], "futureField": 1}},
        "volumeClaimTemplates": [{"metadata": {"name": "data"}}],
    });
    let servers = (0..3)
        .map(|ordinal| {
            (ordinal + 1, format!("zk-{ordinal}.peers:2888:3888:participant;0.0.0.0:2181"))
        })
        .collect();
    Case { spec, maps: ConfigMaps::new(), running: Running { servers, ..Running::default() } }
}

fn bitnami() -> Case {
    official().with("volumeMounts", json!([{"name": "data", "mountPath": "/bitnami/zookeeper"}]))
}

impl Case {
    fn with(mut self, field: &str, value: Value) -> Self {
        self.spec["template"]["spec"]["containers"][0][field] = value;
        self
    }

    fn add(mut self, list: &str, item: Value) -> Self {
        self.spec["template"]["spec"].pointer_mut(list).unwrap().as_array_mut().unwrap().push(item);
        self
    }

    fn env(self, name: &str, value: &str) -> Self {
        self.add("/containers/0/env", json!({"name": name, "value": value}))
    }

    fn script(self, text: &str) -> Self {
        self.with(
            "command",
            json!([
                "bash",
                "-c",
                format!("{text}\nexec /docker-entrypoint.sh zkServer.sh start-foreground")
            ]),
        )
    }

    fn file(mut self, path: &str, text: &str) -> Self {
        self.maps.insert("files".into(), [("key".into(), text.into())].into());
        let case = self.add("/volumes", json!({"name": "files", "configMap": {"name": "files"}}));
        case.add(
            "/containers/0/volumeMounts",
            json!({"name": "files", "mountPath": path, "subPath": "key"}),
        )
    }

    fn third_server(mut self, myid: MyId, line: &str) -> Self {
        self.running.servers[2] = (myid, line.into());
        self
    }

    fn single(mut self) -> Self {
        self.spec["replicas"] = json!(1);
        self.running.servers.clear();
        self
    }

    fn live(&self) -> LiveSet {
        LiveSet::new(
            EnsembleName::new("alpha", "shop", "zk"),
            json!({"metadata": {"name": "zk"}, "spec": self.spec}),
        )
        .unwrap()
    }

    fn convert(&self) -> Result<Conversion, AdoptionFact> {
        convert(&self.live(), &self.maps, &self.running, "new", false)
    }

    fn setting(&self, key: &str) -> Option<String> {
        settings::parse(&self.convert().unwrap().bundle.zoo_cfg).unwrap().remove(key)
    }

    fn variable(&self, name: &str) -> Value {
        let template = self.convert().unwrap().template;
        template["spec"]["containers"][0]["env"]
            .as_array()
            .unwrap()
            .iter()
            .find(|variable| variable["name"] == name)
            .unwrap()["value"]
            .clone()
    }
}

#[test]
fn settings_keep_their_effective_values() {
    let mounted = || {
        official()
            .env("ZOO_TICK_TIME", "500")
            .file("/conf/zoo.cfg", "# saved on Windows\r\ndataDir = /data/\r\njute.maxbuffer=5\r\n")
    };
    let cases = [
        (official(), "syncLimit", Some("2")),
        (official().env("ZOO_TICK_TIME", "500"), "tickTime", Some("500")),
        (official().env("ZOO_CFG_EXTRA", "a=b\n  tickTime=700"), "tickTime", Some("700")),
        (
            official().env("JVMFLAGS", "-Djute.maxbuffer=0x9fffff"),
            "jute.maxbuffer",
            Some("0x9fffff"),
        ),
        (
            official().env("SERVER_JVMFLAGS", "-Dzookeeper.extendedTypesEnabled=true"),
            "extendedTypesEnabled",
            Some("true"),
        ),
        (official(), "extendedTypesEnabled", None),
        (
            official().env("ZOO_4LW_COMMANDS_WHITELIST", "stat, conf"),
            "4lw.commands.whitelist",
            Some("conf,mntr,ruok,srvr,stat"),
        ),
        (
            bitnami().env("ZOO_CFG_snapshot_compression_method", "gz"),
            "snapshot.compression.method",
            Some("gz"),
        ),
        (
            bitnami()
                .env("ZOO_ENABLE_AUTH", "yes")
                .env("ZOO_SERVER_USERS", "a")
                .env("ZOO_SERVER_PASSWORDS", "b"),
            "fips-mode",
            Some("false"),
        ),
        (bitnami(), "fips-mode", None),
        (mounted(), "tickTime", Some("3000")),
        (mounted(), "jute.maxbuffer", None),
    ];
    for (case, key, value) in cases {
        assert_eq!(case.setting(key).as_deref(), value, "{key}");
    }
    assert_eq!(mounted().variable("DATA_LOG_DIR"), "/data");
}

#[test]
fn heap_is_the_one_that_the_image_would_use() {
    let cases = [
        (official(), "1000"),
        (official().env("ZK_SERVER_HEAP", "200").env("JVMFLAGS", "-Xmx2G"), "2048"),
        (bitnami().env("ZOO_HEAP_SIZE", "300").env("JVMFLAGS", "-Xmx2G"), "300"),
        (bitnami().env("ZOO_HEAP_SIZE", "300").env("JVMFLAGS", "-Xms1G -Xmx2G"), "2048"),
        (
            bitnami()
                .env("ZOO_HEAP_SIZE", "300")
                .file("/opt/bitnami/zookeeper/conf/zoo.cfg", "dataDir=/bitnami/zookeeper/data"),
            "1000",
        ),
    ];
    for (case, heap_mb) in cases {
        assert_eq!(case.variable("HEAP_MB"), heap_mb);
    }
}

#[test]
fn unknown_layouts_are_refused_with_the_cause() {
    let from_secret =
        json!({"name": "JVMFLAGS", "valueFrom": {"secretKeyRef": {"name": "s", "key": "k"}}});
    let generated = official()
        .add("/volumes", json!({"name": "conf", "emptyDir": {}}))
        .add("/containers/0/volumeMounts", json!({"name": "conf", "mountPath": "/conf"}))
        .add(
            "/containers",
            json!({"name": "render", "volumeMounts": [{"name": "conf", "mountPath": "/out"}]}),
        );
    let mut elsewhere = official();
    elsewhere.running.directories.push(Directories::new("/data/version-2", "/logs/version-2"));
    let observer = "zk-2.peers:2888:3888:observer;0.0.0.0:2181";
    let foreign = "zk-2.peers.other:2888:3888:participant";
    let cases = [
        (
            official().with("image", json!("apachepulsar/pulsar:4")),
            Refusal::UnknownImage.of("apachepulsar/pulsar:4"),
        ),
        (official().script("export JVMFLAGS=x"), Refusal::Script.of("JVMFLAGS")),
        (official().script("echo a=b >>/conf/zoo.cfg"), Refusal::Script.of("/conf/zoo.cfg")),
        (
            official().script(". /env/more").file("/env/more", "ZOO_DATA_DIR=x"),
            Refusal::Script.of("ZOO_DATA_DIR"),
        ),
        (official().file("/conf/java.env", ""), Refusal::Script.of("java.env")),
        (generated, Refusal::Unreadable.of("/conf/java.env")),
        (official().add("/containers/0/env", from_secret), Refusal::Unreadable.of("JVMFLAGS")),
        (official().env("ZOO_TICK_TIME", "$(TICK)"), Refusal::Unreadable.of("ZOO_TICK_TIME")),
        (
            official().env("ZOO_CFG_EXTRA", "secureClientPort=2281"),
            Refusal::Tls.of("secureClientPort"),
        ),
        (bitnami().env("ZOO_TLS_QUORUM_ENABLE", "true"), Refusal::Tls.of("ZOO_TLS_QUORUM_ENABLE")),
        (bitnami().env("ZOO_PEER_TYPE", "observer"), Refusal::Unsupported.of("ZOO_PEER_TYPE")),
        (
            official().env("ZOO_CFG_EXTRA", "authProvider.1=com.example.Ldap"),
            Refusal::Unsupported.of("authProvider.1"),
        ),
        (official().env("JVMFLAGS", "-Dlogin=/etc/jaas"), Refusal::Unsupported.of("-Dlogin")),
        (official().with("volumeMounts", json!([])), Refusal::NoVolume.of("/data")),
        (official().single().env("ZOO_DATA_LOG_DIR", "/tmp/log"), Refusal::NoVolume.of("/tmp/log")),
        (elsewhere, Refusal::DirectoriesDiffer.of("/data, /logs")),
        (
            official().env("ZOO_CFG_EXTRA", "reconfigEnabled=true"),
            Refusal::ServerList.of("reconfigEnabled"),
        ),
        (
            official().third_server(3, observer),
            Refusal::ServerList.of(format!("server.3={observer}")),
        ),
        (
            official().third_server(3, foreign),
            Refusal::ServerList.of(format!("server.3={foreign}")),
        ),
        (
            official().third_server(4, "zk-2.peers:2888:3888:participant"),
            Refusal::ServerList.of("server.4=zk-2.peers:2888:3888:participant"),
        ),
    ];
    for (case, refusal) in cases {
        assert_eq!(case.convert().err(), Some(refusal));
    }
}

#[test]
fn template_keeps_mounts_port_names_sidecars_and_the_user() {
    let case = official()
        .add("/containers", json!({"name": "exporter"}))
        .file("/conf/jaas.conf", "")
        .env("JVMFLAGS", "-Dlogin=/conf/jaas.conf");
    let original = &case.spec["template"]["spec"]["containers"];
    let pod = case.convert().unwrap().template["spec"].take();
    let server = &pod["containers"][0];
    assert!(
        server["volumeMounts"]
            .as_array()
            .unwrap()
            .starts_with(original[0]["volumeMounts"].as_array().unwrap())
    );
    assert_eq!(
        (&server["ports"][0], &pod["containers"][1]),
        (&original[0]["ports"][0], &original[1])
    );
    assert_eq!(
        (&server["securityContext"]["runAsUser"], &pod["futureField"]),
        (&json!(1000), &json!(1))
    );
}

#[test]
fn plan_shows_no_password() {
    let case = bitnami()
        .env("ZOO_ENABLE_AUTH", "yes")
        .env("ZOO_SERVER_USERS", "kafka")
        .env("ZOO_SERVER_PASSWORDS", "hunter2");
    let case = case
        .env("JVMFLAGS", "-Dtoken=hunter2 -javaagent:/a.jar=hunter2")
        .env("API_KEY", "hunter2")
        .with("readinessProbe", json!({"exec": {"command": ["check", "hunter2"]}}));
    let conversion = case.convert().unwrap();
    assert!(
        !format!("{:?}{:?}", conversion.planned(&case.live()), conversion.facts)
            .contains("hunter2")
    );
    assert!(conversion.facts.contains(&AdoptionFact::LeftBehind {
        names: vec!["env API_KEY".into(), "-javaagent:/a.jar".into()]
    }));
    assert_eq!(case.variable("SASL_PASSWORDS"), "hunter2");
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 128, rng_seed: RngSeed::Fixed(40), ..ProptestConfig::default() })]

    #[test]
    fn mounted_setting_is_carried_over_or_refused(key in "x[a-z.: ]{0,6}", value in "[ -~]{0,12}", end in "\r?\n?") {
        let case = official().file("/conf/zoo.cfg", &format!("dataDir=/data\n{key} = {value}{end}"));
        if case.convert().is_ok() {
            prop_assert_eq!(case.setting(key.trim()), Some(value.trim().to_owned()));
        } else {
            prop_assert!(key.trim().contains([':', ' ']) || value.contains(['\\', '/']));
        }
    }

    #[test]
    fn script_that_sets_a_directory_is_refused(before in "[ -~]{0,20}", separator in "[ ;&(\"]") {
        let script = format!("true {before}{separator}ZOO_DATA_LOG_DIR=x");
        prop_assert!(official().script(&script).convert().is_err());
    }
}
