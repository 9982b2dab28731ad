use menagerie_view::actions::pod_template::form::{PodFieldInput, PodForm};
use serde_json::json;

use super::*;

fn object(source: PodTemplateSource) -> PodObject {
    PodObject {
        source,
        name: "zk".into(),
        group: if source == PodTemplateSource::Stackable {
            "default".into()
        } else {
            String::new()
        },
    }
}

/// Returns the patch that this form input produces for `body`.
fn patch_for(source: PodTemplateSource, body: &Value, input: &[(PodKey, &str)]) -> Value {
    let object = object(source);
    let current = declared_values(&object, &body["spec"]);
    let input = input
        .iter()
        .map(|(key, value)| PodFieldInput { key: *key, value: (*value).to_owned() })
        .collect();
    let form = PodForm { inputs: input, review: true, ..PodForm::default() };
    pod_template_patch(
        &object,
        body,
        &form.changes(source, &current, &[]).expect("the input is valid"),
    )
}

fn managed_set() -> Value {
    let selector =
        json!({"app.kubernetes.io/name": "zookeeper", "app.kubernetes.io/instance": "zk"});
    let term = |weight: u8, key: &str| {
        json!({
            "weight": weight,
            "podAffinityTerm": {"topologyKey": key, "labelSelector": {"matchLabels": selector}},
        })
    };
    json!({
        "spec": {
            "selector": {"matchLabels": selector},
            "updateStrategy": {"type": "OnDelete"},
            "template": {
                "metadata": {
                    "labels": {"app.kubernetes.io/instance": "zk", "team": "a", "tier": "1"},
                },
                "spec": {
                    "affinity": {
                        "podAntiAffinity": {
                            "preferredDuringSchedulingIgnoredDuringExecution": [
                                term(50, "topology.kubernetes.io/zone"),
                                term(100, "kubernetes.io/hostname"),
                            ],
                        },
                    },
                    "tolerations": [{"key": "old", "operator": "Exists"}],
                    "containers": [
                        {"name": "agent", "resources": {"requests": {"cpu": "9"}}},
                        {
                            "name": "zookeeper",
                            "env": [{"name": "HEAP_MB", "value": "256"}],
                            "resources": {
                                "requests": {"cpu": "250m", "memory": "512Mi"},
                                "limits": {"memory": "512Mi"},
                            },
                        },
                    ],
                },
            },
        },
    })
}

fn read_values(source: PodTemplateSource, body: &Value) -> Vec<(PodKey, String)> {
    let object = object(source);
    declared_values(&object, &body["spec"]).into_iter().collect()
}

#[test]
fn read_skips_sidecars_and_reserved_labels() {
    let text = |value: &str| value.to_owned();
    assert_eq!(
        read_values(PodTemplateSource::StatefulSet, &managed_set()),
        [
            (PodKey::Cpu, text("250m")),
            (PodKey::Memory, text("512Mi")),
            (PodKey::HeapMb, text("256")),
            (PodKey::Tolerations, text("old")),
            (PodKey::AntiAffinity, text("preferred")),
            (PodKey::Labels, text("team=a\ntier=1")),
            (PodKey::LogLevel, text("INFO")),
            (PodKey::LogFormat, text("text")),
            (PodKey::ZoneSpread, text("off")),
            (PodKey::ReadOnlyRoot, text("off")),
        ]
    );
}

#[test]
fn stateful_set_patch_contains_only_changes() {
    let input = [
        (PodKey::Cpu, "500m"),
        (PodKey::HeapMb, "300"),
        (PodKey::Labels, "team=b"),
        (PodKey::LogLevel, "DEBUG"),
    ];
    let patch = patch_for(PodTemplateSource::StatefulSet, &managed_set(), &input);
    assert_eq!(
        patch,
        json!({
            "spec": {
                "updateStrategy": {"type": "OnDelete", "rollingUpdate": null},
                "template": {
                    "metadata": {"labels": {"team": "b", "tier": null}},
                    "spec": {
                        "containers": [{
                            "name": "zookeeper",
                            "env": [
                                {"name": "HEAP_MB", "value": "300"},
                                {"name": "LOG_LEVEL", "value": "DEBUG"},
                            ],
                            "resources": {"requests": {"cpu": "500m"}},
                        }],
                    },
                },
            },
        })
    );
    let input = [
        (PodKey::Tolerations, "dedicated=zk:NoSchedule\nspot:NoExecute for 60s"),
        (PodKey::AntiAffinity, "required_hostname"),
    ];
    let spec = patch_for(PodTemplateSource::StatefulSet, &managed_set(), &input)["spec"]["template"]["spec"].clone();
    assert_eq!(
        spec["tolerations"],
        json!([
            {"operator": "Equal", "key": "dedicated", "value": "zk", "effect": "NoSchedule"},
            {"operator": "Exists", "key": "spot", "effect": "NoExecute", "tolerationSeconds": 60},
        ])
    );
    let terms = &spec["affinity"]["podAntiAffinity"];
    assert_eq!(terms["preferredDuringSchedulingIgnoredDuringExecution"], Value::Null);
    let required = &terms["requiredDuringSchedulingIgnoredDuringExecution"][0];
    assert_eq!(
        required["labelSelector"]["matchLabels"],
        managed_set()["spec"]["selector"]["matchLabels"]
    );
    assert_eq!(
        patch_for(PodTemplateSource::StatefulSet, &managed_set(), &[(PodKey::Tolerations, "")])["spec"]
            ["template"]["spec"],
        json!({"tolerations": null})
    );
}

#[test]
fn pravega_patch_keeps_other_env_vars() {
    let body = json!({"spec": {"pod": {
        "labels": {"app": "zk", "release": "zk", "team": "a"},
        "env": [{"name": "TZ", "value": "UTC"}, {"name": "ZK_SERVER_HEAP", "value": "96"}],
        "resources": {"requests": {"cpu": "20m", "memory": "256Mi"}, "limits": {"memory": "512Mi"}},
    }}});
    let values = read_values(PodTemplateSource::Pravega, &body);
    assert!(
        values.contains(&(PodKey::Memory, "256Mi/512Mi".into()))
            && values.contains(&(PodKey::Labels, "team=a".into())),
        "{values:?}"
    );
    assert!(
        !values.iter().any(|(key, _)| matches!(key, PodKey::AntiAffinity | PodKey::LogLevel)),
        "{values:?}"
    );
    let input =
        [(PodKey::Memory, "600Mi"), (PodKey::HeapMb, "128"), (PodKey::NodeSelector, "disk=ssd")];
    assert_eq!(
        patch_for(PodTemplateSource::Pravega, &body, &input),
        json!({"spec": {"pod": {
            "resources": {"requests": {"memory": "600Mi"}, "limits": {"memory": "600Mi"}},
            "env": [{"name": "TZ", "value": "UTC"}, {"name": "ZK_SERVER_HEAP", "value": "128"}],
            "nodeSelector": {"disk": "ssd"},
        }}})
    );
}

#[test]
fn opensaola_patch_clears_with_empty_lists() {
    let body = json!({
        "spec": {
            "necessary": {
                "resource": {
                    "zookeeper": {
                        "requests": {"cpu": "1", "memory": "2Gi"},
                        "limits": {"cpu": "1", "memory": "2Gi"},
                    },
                },
            },
            "parameters": {
                "pod": {
                    "env": [{"name": "ZK_SERVER_HEAP", "value": "96"}],
                    "tolerations": [{"operator": "Exists"}],
                },
            },
        },
    });
    assert!(
        read_values(PodTemplateSource::OpenSaola, &body)
            .contains(&(PodKey::Tolerations, "*".into()))
    );
    let input = [
        (PodKey::Cpu, "500m"),
        (PodKey::Tolerations, ""),
        (PodKey::AntiAffinity, "off"),
        (PodKey::Annotations, "note=a b"),
    ];
    let patch = patch_for(PodTemplateSource::OpenSaola, &body, &input);
    let resources = &patch["spec"]["necessary"]["resource"]["zookeeper"];
    assert_eq!(resources, &json!({"requests": {"cpu": "500m"}, "limits": {"cpu": "1"}}));
    let pod = &patch["spec"]["parameters"]["pod"];
    assert_eq!((&pod["tolerations"], &pod["annotations"]), (&json!([]), &json!({"note": "a b"})));
    let terms = json!({
        "requiredDuringSchedulingIgnoredDuringExecution": [],
        "preferredDuringSchedulingIgnoredDuringExecution": [],
    });
    assert_eq!(pod["affinity"]["podAntiAffinity"], terms);
}

#[test]
fn stackable_patch_targets_role_group() {
    let body = json!({
        "spec": {
            "servers": {
                "config": {"resources": {"cpu": {"min": "300m"}, "memory": {"limit": "512Mi"}}},
                "roleGroups": {
                    "default": {
                        "config": {"resources": {"memory": {"limit": "1Gi"}}},
                        "podOverrides": {"metadata": {"labels": {"team": "a"}}},
                    },
                },
            },
        },
    });
    let values = read_values(PodTemplateSource::Stackable, &body);
    let text = |value: &str| value.to_owned();
    assert_eq!(
        values,
        [
            (PodKey::Cpu, text("300m")),
            (PodKey::Memory, text("1Gi")),
            (PodKey::Labels, text("team=a"))
        ]
    );
    let input = [
        (PodKey::Memory, "1.5Gi"),
        (PodKey::Labels, ""),
        (PodKey::Tolerations, "a"),
        (PodKey::NodeSelector, "disk=ssd"),
    ];
    assert_eq!(
        patch_for(PodTemplateSource::Stackable, &body, &input),
        json!({
            "spec": {
                "servers": {
                    "roleGroups": {
                        "default": {
                            "config": {
                                "resources": {"memory": {"limit": "1536Mi"}},
                                "affinity": {"nodeSelector": {"disk": "ssd"}},
                            },
                            "podOverrides": {
                                "metadata": {"labels": {"team": null}},
                                "spec": {"tolerations": [{"operator": "Exists", "key": "a"}]},
                            },
                        },
                    },
                },
            },
        })
    );
}

#[test]
fn foreign_anti_affinity_reads_as_other() {
    let anti_affinity_for = |name: &str| {
        let mut body = managed_set();
        body["spec"]["template"]["spec"]["affinity"]["podAntiAffinity"] = json!({
            "requiredDuringSchedulingIgnoredDuringExecution": [{
                "topologyKey": "kubernetes.io/hostname",
                "labelSelector": {"matchLabels": {"app": name}},
            }],
        });
        read_values(PodTemplateSource::StatefulSet, &body)
            .into_iter()
            .find(|(key, _)| *key == PodKey::AntiAffinity)
            .map(|(_, value)| value)
    };
    assert_eq!(anti_affinity_for("zk").as_deref(), Some("required_hostname"));
    assert_eq!(anti_affinity_for("kafka").as_deref(), Some("other"));
}

#[test]
fn jvm_options_set_by_hand_are_hidden_and_kept() {
    let secret = "-Dzookeeper.ssl.keyStore.password=hunter2";
    let mut set = managed_set();
    set["spec"]["template"]["spec"]["containers"][1]["env"] =
        json!([{"name": "JAVA_TOOL_OPTIONS", "value": secret}]);
    assert!(
        read_values(PodTemplateSource::StatefulSet, &set)
            .iter()
            .all(|(_, value)| !value.contains("hunter2"))
    );
    let patch = patch_for(PodTemplateSource::StatefulSet, &set, &[(PodKey::LogFormat, "json")]);
    assert_eq!(
        patch["spec"]["template"]["spec"]["containers"][0]["env"][0]["value"],
        format!("{secret} {}", read::JSON_LOG_OPTION)
    );
}

fn middleware() -> Value {
    json!({
        "spec": {
            "necessary": {
                "resource": {"zookeeper": {"requests": {"cpu": "1"}, "limits": {"cpu": "4"}}},
            },
            "preActions": [{
                "name": "pre-zookeeper-affinity",
                "parameters": {"podAntiAffinity": "hard"},
            }],
            "parameters": {"pod": {"env": [{"name": "TZ", "value": "UTC"}]}},
        },
    })
}

#[test]
fn opensaola_fields_that_share_a_list_keep_each_other_and_its_entries() {
    let input = [
        (PodKey::HeapMb, "200"),
        (PodKey::JvmOptions, "-Xss512k"),
        (PodKey::NodeAffinity, "pool in (a,b)"),
        (PodKey::LogCollection, "files"),
    ];
    let mut body = middleware();
    merge(&mut body, &patch_for(PodTemplateSource::OpenSaola, &middleware(), &input));
    let values = read_values(PodTemplateSource::OpenSaola, &body);
    assert!(
        input.iter().all(|(key, value)| values.contains(&(*key, (*value).into()))),
        "{values:?}"
    );
    assert_eq!(body["spec"]["preActions"][0]["parameters"]["podAntiAffinity"], "hard");
    assert_eq!(body["spec"]["parameters"]["pod"]["env"][0]["value"], "UTC");
}

#[test]
fn opensaola_cpu_limit_changes_only_on_request_or_to_fit() {
    for (input, expected) in [
        (&[(PodKey::Cpu, "2")][..], "4"),
        (&[(PodKey::Cpu, "6")], "6"),
        (&[(PodKey::Cpu, "2"), (PodKey::CpuLimit, "3")], "3"),
    ] {
        let patch = patch_for(PodTemplateSource::OpenSaola, &middleware(), input);
        assert_eq!(patch["spec"]["necessary"]["resource"]["zookeeper"]["limits"]["cpu"], expected);
    }
}

#[test]
fn opensaola_options_set_by_hand_are_hidden_and_read_only() {
    let spec = json!({
        "parameters": {
            "pod": {"env": [{"name": "SERVER_JVMFLAGS", "value": "-Dssl.password=hunter2"}]},
        },
    });
    assert_eq!(OpenSaola.declared(&spec).get(&PodKey::JvmOptions), None);
    assert_eq!(
        OpenSaola.read_only(&spec),
        [(PodKey::JvmOptions, ReadOnlyReason::CustomJvmOptions)]
    );
}

#[test]
fn own_cpu_limit_rises_with_its_request_and_can_be_removed() {
    let mut body = managed_set();
    body["spec"]["template"]["spec"]["containers"][1]["resources"]["limits"]["cpu"] = json!("1");
    let limits = |input: &[(PodKey, &str)]| {
        patch_for(PodTemplateSource::StatefulSet, &body, input)["spec"]["template"]["spec"]["containers"][0]["resources"]["limits"].clone()
    };
    assert_eq!(limits(&[(PodKey::Cpu, "500m"), (PodKey::CpuLimit, "1")]), Value::Null);
    assert_eq!(limits(&[(PodKey::Cpu, "2"), (PodKey::CpuLimit, "1")]), json!({"cpu": "2"}));
    assert_eq!(limits(&[(PodKey::CpuLimit, " ")]), json!({"cpu": null}));
}

#[test]
fn read_only_root_leaves_the_users_volume_at_tmp() {
    let mut body = managed_set();
    body["spec"]["template"]["spec"]["containers"][1]["volumeMounts"] =
        json!([{"name": "scratch", "mountPath": "/tmp"}]);
    let patch = patch_for(PodTemplateSource::StatefulSet, &body, &[(PodKey::ReadOnlyRoot, "on")]);
    let server = json!({"name": "zookeeper", "securityContext": {"readOnlyRootFilesystem": true}});
    assert_eq!(patch["spec"]["template"]["spec"], json!({"containers": [server]}));
}
