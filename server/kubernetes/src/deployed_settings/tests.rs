use std::collections::BTreeMap;

use menagerie_model::{
    VariantArray,
    actions::{
        adoption::Refusal,
        settings::{SettingKey, SettingsSource, zoo_cfg},
    },
};
use proptest::{prelude::*, test_runner::RngSeed};
use serde_json::{Value, json};

use super::*;

const OFFICIAL: &str = "zookeeper:3.9.4";
const BITNAMI: &str = "bitnami/zookeeper:3.9.3-debian-12-r21";
const CONFLUENT: &str = "confluentinc/cp-zookeeper:7.6.0";

fn server(image: &str, variables: &[(&str, &str)]) -> Value {
    let env: Vec<Value> =
        variables.iter().map(|(name, value)| json!({"name": name, "value": value})).collect();
    json!({"name": "zookeeper", "image": image, "env": env})
}

fn read(chart: &str, server: &Value, file: &str) -> Result<LiveDeployment, AdoptionFact> {
    let pod = json!({
        "containers": [server],
        "volumes": [{"name": "conf", "configMap": {"name": "conf"}}],
    });
    let set = json!({
        "metadata": {"labels": {"helm.sh/chart": chart}},
        "spec": {"selector": {}, "template": {"spec": pod}},
    });
    let set: Box<StatefulSet> = serde_json::from_value(set).unwrap();
    let maps = [("conf".into(), [("zoo.cfg".into(), file.into())].into())].into();
    Ok(LiveDeployment { template: TemplateSettings::read(&set, &maps)?, set })
}

fn changes(text: &str) -> Vec<SettingChange> {
    zoo_cfg::read(text)
        .into_iter()
        .map(|(key, value)| SettingChange { key, before: None, after: Some(value) })
        .collect()
}

#[test]
fn strongest_source_gives_the_value() {
    let flag = ("JVMFLAGS", "-Dzookeeper.snapCount=111 -Dzookeeper.tickTime=111");
    for (image, variables, expected) in [
        (OFFICIAL, &[flag][..], "snapCount=111\ntickTime=2000"),
        (
            OFFICIAL,
            &[flag, ("ZOO_CFG_EXTRA", "snapCount=222 jute.maxbuffer=2000000")],
            "snapCount=222\njute.maxbuffer=1048575",
        ),
        (BITNAMI, &[flag, ("ZOO_SYNC_LIMIT", "")], "snapCount=100000\nsyncLimit=5"),
        (
            BITNAMI,
            &[("ZOO_AUTOPURGE_INTERVAL", "1"), ("ZOO_CFG_autopurge_purgeInterval", "2")],
            "autopurge.purgeInterval=2",
        ),
        (
            CONFLUENT,
            &[flag, ("KAFKA_OPTS", "-Djute.maxbuffer=2000000")],
            "snapCount=100000\njute.maxbuffer=2000000",
        ),
    ] {
        assert_eq!(
            read("", &server(image, variables), "").unwrap().settings().pending(&changes(expected)),
            [""; 0],
            "{variables:?}"
        );
    }
}

#[test]
fn mounted_file_replaces_the_variables() {
    let mut server = server(OFFICIAL, &[("ZOO_TICK_TIME", "500")]);
    server["volumeMounts"] = json!([{"name": "conf", "mountPath": "/conf"}]);
    let live = read("", &server, "# tickTime=1\r\nsyncLimit = 7\r\ninitLimit 9\r\n").unwrap();
    assert_eq!(
        live.fragment(&changes("tickTime=3000\nsyncLimit=7\ninitLimit=9\nsnapCount=500")),
        ["# zoo.cfg", "snapCount=500"]
    );
}

#[test]
fn bitnami_chart_gets_its_own_values_and_keeps_its_flags() {
    let live = read(
        "zookeeper-13.8.8",
        &server(BITNAMI, &[("JVMFLAGS", "-Xss512k -Djute.maxbuffer=4000000")]),
        "",
    )
    .unwrap();
    let changes = changes(
        "snapCount=1000000\nautopurge.purgeInterval=2\nautopurge.snapRetainCount=9\n\
         enforceQuota=true\nminSessionTimeout=900",
    );
    assert_eq!(
        serde_saphyr::from_str::<Value>(&live.fragment(&changes).join("\n")).unwrap(),
        json!({
            "snapCount": "1000000",
            "autopurge": {"purgeInterval": "2", "snapRetainCount": "9"},
            "jvmFlags": "-Xss512k -Dzookeeper.enforceQuota=true -Djute.maxbuffer=4000000",
            "extraEnvVars": [{"name": "ZOO_CFG_minSessionTimeout", "value": "900"}],
        })
    );
}

#[test]
fn confluents_chart_has_no_value_for_other_variables() {
    let changes = changes("syncLimit=8\njute.maxbuffer=4000000");
    let unsupported =
        |chart| read(chart, &server(CONFLUENT, &[]), "").unwrap().unsupported(&changes);
    assert_eq!(unsupported("cp-zookeeper-0.1.0"), ["jute.maxbuffer"]);
    assert!(unsupported("platform-2.0.0").is_empty());
}

#[test]
fn passwords_are_neither_handed_out_nor_hashed() {
    let [first, second] = ["hunter2", "letmein"].map(|password| {
        read(
            "",
            &server(
                OFFICIAL,
                &[("JVMFLAGS", &format!("-Dzookeeper.ssl.keyStore.password={password}"))],
            ),
            "",
        )
        .unwrap()
    });
    assert_eq!(
        first.fragment(&changes("enforceQuota=true"))[2],
        r#"    value: "<current value> -Dzookeeper.enforceQuota=true""#
    );
    assert_eq!(first.settings(), second.settings());
}

#[test]
fn hidden_sources_are_refused_by_name() {
    for (field, value, expected) in [
        (
            "env",
            json!([{"name": "JVMFLAGS", "valueFrom": {"secretKeyRef": {"name": "a", "key": "b"}}}]),
            Refusal::Unreadable.of("JVMFLAGS"),
        ),
        (
            "env",
            json!([{"name": "ZOO_TICK_TIME", "value": "$(TICK)"}]),
            Refusal::Unreadable.of("tickTime"),
        ),
        (
            "command",
            json!(["sh", "-c", "ZOO_TICK_TIME=9 /docker-entrypoint.sh"]),
            Refusal::Script.of("ZOO_TICK_TIME"),
        ),
        (
            "image",
            json!("apachepulsar/pulsar:4.0.0"),
            Refusal::UnknownImage.of("apachepulsar/pulsar:4.0.0"),
        ),
    ] {
        let mut server = server(OFFICIAL, &[]);
        server[field] = value;
        assert_eq!(read("", &server, "").err(), Some(expected));
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, rng_seed: RngSeed::Fixed(40), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn deployed_fragments_change_exactly_their_settings(
        image in prop::sample::select(&[OFFICIAL, BITNAMI, CONFLUENT][..]),
        rounds in prop::collection::vec(prop::collection::btree_map(prop::sample::select(SettingKey::VARIANTS), 1..9_000_000u32, 1..6), 1..4),
    ) {
        let mut variables = BTreeMap::from([("JVMFLAGS".to_owned(), json!({
            "name": "JVMFLAGS",
            "value": "-XX:+UseG1GC",
        }))]);
        let deploy = |variables: &BTreeMap<String, Value>| {
            read("", &json!({
                "name": "zookeeper",
                "image": image,
                "env": Vec::from_iter(variables.values()),
            }), "").unwrap()
        };
        for round in rounds {
            let supported = round.into_iter().filter(|(key, _)| SettingsSource::Deployer.supports(*key));
            let changes: Vec<_> = supported.map(|(key, value)| SettingChange { key, before: None, after: Some(value.to_string()) }).collect();
            let before = deploy(&variables);
            let fragment: Value = serde_saphyr::from_str(&before.fragment(&changes).join("\n")).unwrap_or_default();
            for variable in fragment["env"].as_array().into_iter().flatten() {
                variables.insert(variable["name"].as_str().unwrap().into(), variable.clone());
            }
            let after = deploy(&variables).settings();
            prop_assert_eq!(after.pending(&changes), [""; 0]);
            prop_assert_eq!(before.settings().unplanned(&after, &changes), [""; 0]);
        }
    }
}
