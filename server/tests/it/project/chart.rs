//! Validates the Helm chart's objects against an API server.

use serde_json::{Value, json};

use crate::support::installed::dry_run_chart;

#[tokio::test]
async fn chart_is_valid_and_omits_user_ids_on_openshift() {
    let folder = tempfile::tempdir().unwrap();
    let values = folder.path().join("values.json");
    let all_options = json!({
        "postgres": {"enabled": true, "storageClass": "standard"},
        "access": {
            "portForward": true,
            "files": true,
            "operators": true,
            "packages": true,
            "packagesNamespace": "default",
        },
        "ingress": {
            "enabled": true,
            "className": "nginx",
            "host": "tools.example",
            "path": "/menagerie/",
            "tlsSecret": "tools-tls",
        },
        "metrics": {"enabled": true, "dashboard": true},
        "networkPolicy": {
            "enabled": true,
            "from": [{"namespaceSelector": {}}],
            "metricsFrom": [{"podSelector": {"matchLabels": {"app": "prometheus"}}}],
        },
        "settings": {"session": {"idle_minutes": 30}, "oidc.issuer": "https://login.example"},
        "volumes": [{"name": "clusters", "secret": {"secretName": "clusters"}}],
        "volumeMounts": [{"name": "clusters", "mountPath": "/clusters"}],
        "tolerations": [{"key": "ops", "operator": "Exists"}],
        "nodeSelector": {"kubernetes.io/os": "linux"},
        "podAnnotations": {"note": "yes"},
        "podLabels": {"team": "ops"},
        "serviceAccount": {"annotations": {"role": "arn:aws:iam::1:role/x"}},
    });
    std::fs::write(&values, all_options.to_string()).unwrap();
    let (objects, accepted) = dry_run_chart(&values, &[]);
    for kind in [
        "deployment.apps",
        "ingress.networking",
        "job.batch",
        "networkpolicy",
        "poddisruptionbudget",
        "statefulset",
        "service/panel-menagerie-metrics",
    ] {
        assert!(accepted.contains(kind), "no {kind} in:\n{accepted}");
    }
    assert_eq!(objects.matches("runAsUser").count(), 3);
    let (objects, _) = dry_run_chart(&values, &["--api-versions", "security.openshift.io/v1"]);
    assert!(
        !objects.contains("runAsUser") && !objects.contains("fsGroup"),
        "OpenShift refuses pods that set their own user IDs"
    );
}

#[tokio::test]
async fn risky_roles_can_be_left_out_or_bound_in_some_namespaces() {
    let folder = tempfile::tempdir().unwrap();
    let values = folder.path().join("values.json");
    let bindings = |access: Value| {
        std::fs::write(
            &values,
            json!({"postgres": {"enabled": true}, "access": access}).to_string(),
        )
        .unwrap();
        let (objects, _) = dry_run_chart(&values, &[]);
        let objects =
            objects.split("\n---\n").map(|text| serde_saphyr::from_str::<Value>(text).unwrap());
        let describe = |object: Value| {
            let (_, role) = object["roleRef"]["name"].as_str()?.split_once("menagerie-")?;
            Some(format!("{role} in {}", object["metadata"]["namespace"].as_str().unwrap_or("*")))
        };
        let mut bindings: Vec<String> = objects.filter_map(describe).collect();
        bindings.sort();
        bindings
    };
    assert_eq!(
        bindings(json!({})),
        ["act in *", "platform-actions in *", "read in *", "secrets in *"]
    );
    let limited = json!({
        "secrets": {"namespaces": ["default", "kube-public"]},
        "platformActions": {"enabled": false},
    });
    assert_eq!(
        bindings(limited),
        ["act in *", "read in *", "secrets in default", "secrets in kube-public"]
    );
    assert_eq!(
        bindings(json!({"change": false, "secrets": {"namespaces": ["default"]}})),
        ["read in *"]
    );
}
