//! Tests of the start-up settings inferred from variables and images, including cases in which they
//! are unknown.

use menagerie_core::observed::Startup;
use menagerie_model::ensemble::finding::SkippedBy;
use serde_json::{Value, json};

use super::*;

/// Returns the start-up settings of the plain fixture with `env` and `change` applied. The official
/// image's script generates its configuration.
fn plain_with(env: Value, change: impl FnOnce(&mut Value)) -> Startup {
    let mut value: Value =
        serde_saphyr::from_str(include_str!("../../fixtures/plain.yaml")).unwrap();
    let container = &mut value["stateful_set"]["spec"]["template"]["spec"]["containers"][1];
    container["args"] = json!(["zkServer.sh", "start-foreground"]);
    container["env"] = env;
    change(container);
    observe_fixture(&fixture(&value.to_string())).unwrap().startup
}

fn variable(name: &str, value: &str) -> Value {
    json!([{"name": name, "value": value}])
}

#[test]
fn heap_is_known_only_if_sources_agree() {
    let heap_for = |env| plain_with(env, |_| {}).heap_mb;
    for (env, heap_mb) in [
        (json!([]), None),
        (variable("ZK_SERVER_HEAP", "512"), Some(512)),
        (variable("ZOO_HEAP_SIZE", "1024"), Some(1024)),
        (variable("JVMFLAGS", "-Xms1g -Xmx2g"), Some(2048)),
        (variable("SERVER_JVMFLAGS", "-Xmx786432k"), Some(768)),
        (variable("JVMFLAGS", "-Xmx$(HEAP)"), None),
        (variable("HEAP_MB", "512"), None),
        (
            json!([
                {"name": "ZK_SERVER_HEAP", "value": "512"},
                {"name": "JVMFLAGS", "value": "-Xmx2g"},
            ]),
            None,
        ),
        (
            json!([
                {"name": "ZK_SERVER_HEAP", "value": "512"},
                {"name": "JVMFLAGS", "valueFrom": {"secretKeyRef": {"name": "a", "key": "b"}}},
            ]),
            None,
        ),
    ] {
        assert_eq!(heap_for(env.clone()), heap_mb, "{env}");
    }
}

#[test]
fn sasl_counts_as_in_fips_mode_unless_the_template_turns_that_off() {
    let jaas = "-Djava.security.auth.login.config=/conf/jaas.conf";
    let users = json!({"name": "ZOO_SERVER_USERS", "value": "kafka"});
    for (env, expected) in [
        (json!([]), false),
        (variable("SERVER_JVMFLAGS", jaas), true),
        (variable("JVMFLAGS", &format!("{jaas} -Dzookeeper.fips-mode=false")), false),
        (variable("KAFKA_OPTS", jaas), true),
        (variable("KAFKA_OPTS", &format!("{jaas} -Dzookeeper.fips-mode=false")), false),
        (json!([users]), true),
        (json!([users, {"name": "ZOO_FIPS_MODE", "value": "no"}]), false),
    ] {
        assert_eq!(plain_with(env.clone(), |_| {}).has_sasl_in_fips_mode, expected, "{env}");
    }
}

#[test]
fn official_image_leaves_snapshots_open_by_default() {
    let both = "admin.snapshot.enabled=false admin.restore.enabled=false";
    let flags = "-Dzookeeper.admin.snapshot.enabled=false -Dzookeeper.admin.restore.enabled=false";
    for (env, open) in [
        (json!([]), true),
        (variable("ZOO_CFG_EXTRA", "admin.snapshot.enabled=false"), true),
        (variable("ZOO_CFG_EXTRA", both), false),
        (variable("JVMFLAGS", flags), false),
        (variable("JAVA_TOOL_OPTIONS", flags), false),
        (
            json!([{
                "name": "ZOO_CFG_EXTRA",
                "valueFrom": {"configMapKeyRef": {"name": "a", "key": "b"}},
            }]),
            false,
        ),
    ] {
        assert_eq!(plain_with(env.clone(), |_| {}).snapshots_open, open, "{env}");
    }
    type Change = fn(&mut Value);
    let changes: [(&str, Change); 5] = [
        ("other settings", |container| {
            container["volumeMounts"] = json!([{"name": "conf", "mountPath": "/conf"}])
        }),
        ("another script", |container| container["args"] = json!(["bash", "/scripts/run.sh"])),
        ("another command", |container| container["command"] = json!(["/scripts/run.sh"])),
        ("variables from elsewhere", |container| {
            container["envFrom"] = json!([{"configMapRef": {"name": "a"}}])
        }),
        ("another image", |container| {
            container["image"] = json!("docker.io/bitnami/zookeeper:3.9.4")
        }),
    ];
    for (case, change) in changes {
        assert!(!plain_with(json!([]), change).snapshots_open, "{case}");
    }
}

#[test]
fn skip_acl_is_read_from_effective_settings() {
    let skipped = |env, change: fn(&mut Value)| plain_with(env, change).acls_skipped;
    let by_settings = Some(SkippedBy::Settings);
    assert_eq!(skipped(json!([]), |_| {}), None);
    assert_eq!(skipped(variable("JVMFLAGS", "-Dzookeeper.skipACL=yes"), |_| {}), by_settings);
    assert_eq!(skipped(variable("JVMFLAGS", "-Dzookeeper.skipACL=no"), |_| {}), None);
    assert_eq!(skipped(variable("ZOO_CFG_EXTRA", "skipACL=yes"), |_| {}), by_settings);
    let mounted = |container: &mut Value| {
        container["volumeMounts"] = json!([{"name": "conf", "mountPath": "/conf"}])
    };
    assert_eq!(
        skipped(variable("ZOO_CFG_EXTRA", "skipACL=yes"), mounted),
        None,
        "the image ignores the variable if /conf is mounted"
    );
}

#[test]
fn second_client_port_is_detected_as_tls() {
    let secure_port_for =
        |ports: Value| plain_with(json!([]), |container| container["ports"] = ports).secure_port;
    let client = json!({"name": "client", "containerPort": 2181});
    assert_eq!(
        secure_port_for(json!([client, {"name": "secure-client", "containerPort": 2281}])),
        Some(2281)
    );
    assert_eq!(secure_port_for(json!([client, {"containerPort": 3181}])), Some(3181), "Bitnami's");
    assert_eq!(secure_port_for(json!([client, {"name": "follower", "containerPort": 2888}])), None);
    assert_eq!(
        secure_port_for(json!([{"containerPort": 2282}])),
        None,
        "Stackable's only client port"
    );
}

#[test]
fn heap_is_compared_with_the_memory_limit() {
    let with_limit = |limit: &str| {
        let set_limit =
            |container: &mut Value| container["resources"] = json!({"limits": {"memory": limit}});
        plain_with(json!([{"name": "JVMFLAGS", "value": "-Xmx1024m"}]), set_limit).heap_above_limit
    };
    assert_eq!(with_limit("384Mi"), Some((1_024, 384)));
    assert_eq!(with_limit("2Gi"), None);
}
