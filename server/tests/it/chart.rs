//! Validates the Helm chart's objects against an API server.

use serde_json::json;

use crate::support::installed::dry_run_chart;

#[tokio::test]
async fn chart_is_valid_and_omits_user_ids_on_openshift() {
    let folder = tempfile::tempdir().unwrap();
    let values = folder.path().join("values.json");
    let all_options = json!({
        "postgres": {"enabled": true, "storageClass": "standard"},
        "access": {"portForward": true, "files": true, "operators": true, "packages": true, "packagesNamespace": "default"},
        "ingress": {"enabled": true, "className": "nginx", "host": "tools.example", "path": "/menagerie/", "tlsSecret": "tools-tls"},
        "metrics": {"enabled": true, "dashboard": true},
        "networkPolicy": {
            "enabled": true, "from": [{"namespaceSelector": {}}], "metricsFrom": [{"podSelector": {"matchLabels": {"app": "prometheus"}}}],
        },
        "settings": {"session": {"idle_minutes": 30}, "oidc.issuer": "https://login.example"},
        "volumes": [{"name": "clusters", "secret": {"secretName": "clusters"}}],
        "volumeMounts": [{"name": "clusters", "mountPath": "/clusters"}],
        "tolerations": [{"key": "ops", "operator": "Exists"}], "nodeSelector": {"kubernetes.io/os": "linux"},
        "podAnnotations": {"note": "yes"}, "podLabels": {"team": "ops"}, "serviceAccount": {"annotations": {"role": "arn:aws:iam::1:role/x"}},
    });
    std::fs::write(&values, all_options.to_string()).unwrap();
    let (objects, accepted) = dry_run_chart(&values, &[]);
    for kind in
        ["deployment.apps", "ingress.networking", "networkpolicy", "poddisruptionbudget", "statefulset", "service/panel-menagerie-metrics"]
    {
        assert!(accepted.contains(kind), "no {kind} in:\n{accepted}");
    }
    assert_eq!(objects.matches("runAsUser").count(), 2);
    let (objects, _) = dry_run_chart(&values, &["--api-versions", "security.openshift.io/v1"]);
    assert!(!objects.contains("runAsUser") && !objects.contains("fsGroup"), "OpenShift refuses pods that set their own user IDs");
}
