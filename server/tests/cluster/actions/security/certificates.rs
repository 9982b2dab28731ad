//! Certificates from each source, their renewal, and the objects for Prometheus.
//!
//! Neither cert-manager nor Prometheus's operator runs here. Their kinds are installed, and the
//! test issues the certificate.

use std::process::Stdio;

use menagerie_core::tls::http_client;
use menagerie_model::{
    Timestamp,
    actions::{
        security::CertificateProblem,
        settings::{PROMETHEUS_PROVIDER, SettingChange, SettingKey},
    },
};

use super::*;
use crate::support::{
    authority::Authority,
    environment::program,
    installed::install_kind,
    kube_audit::{AuditedRequest, SERVICE_ACCOUNT},
    operations::wait_for_state,
};

const DAY_MS: i64 = 24 * 60 * 60 * 1000;

impl Fixture {
    fn apply(&self, object: &Value) {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&file, object.to_string()).unwrap();
        self.kubectl(&["apply", "--server-side", "-f", file.path().to_str().unwrap()]);
    }

    /// Writes a TLS Secret whose certificate comes from `issuer`, and whose `ca.crt` is `trusted`.
    /// Returns the certificate.
    fn write_certificate(&self, secret: &str, issuer: &Authority, trusted: &Authority) -> String {
        let bundle = issuer.issue_for_host(&format!("zk-tls.{}.svc", self.name.namespace));
        let (key, certificate) = bundle.split_at(bundle.find("-----BEGIN CERTIFICATE").unwrap());
        let data = json!({"tls.key": key, "tls.crt": certificate, "ca.crt": trusted.certificate});
        self.apply(&json!({
            "apiVersion": "v1",
            "kind": "Secret",
            "metadata": {"name": secret},
            "stringData": data,
        }));
        certificate.to_owned()
    }

    fn own_certificate(&self) -> String {
        self.kubectl(&["get", "configmap/zk-certificates", "-o", r"jsonpath={.data.tls\.crt}"])
    }

    async fn wait_until_served(&self, certificate: &str) {
        // The kubelet updates volumes at once when the pod changes, and otherwise within a minute.
        self.kubectl(&[
            "annotate",
            "pods",
            "--all",
            "--overwrite",
            &format!("changed={}", uuid::Uuid::new_v4()),
        ]);
        let address =
            self.kubectl(&["get", "pod/zk-0", "-o", "jsonpath={.status.podIP}"]) + ":2281";
        let is_served = async || {
            tokio::time::sleep(std::time::Duration::from_secs(1)).await;
            let output = program("openssl")
                .args(["s_client", "-connect", &address])
                .stdin(Stdio::null())
                .output()
                .unwrap();
            String::from_utf8_lossy(&output.stdout).contains(certificate.trim())
        };
        wait_until("the member serves the certificate", 10, is_served).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn own_certificate_is_renewed_when_due_without_a_restart() {
    let fixture = Fixture::new(1, json!({"tls": "menagerie"})).await;
    let client = Client::new(&fixture).await;
    let (first, pods) = (fixture.own_certificate(), fixture.ensemble.pod_uids().await);
    let now: Timestamp = fixture.services().clock.now();
    let renew_after = async |days: i64| {
        fixture
            .services()
            .actions()
            .renew_certificate_if_due(&fixture.name, now.plus_ms(days * DAY_MS))
            .await
            .unwrap()
    };
    assert!(!renew_after(230).await);
    assert!(renew_after(250).await);

    let second = fixture.own_certificate();
    assert_ne!(first, second);
    fixture.wait_until_served(&second).await;
    assert_eq!(fixture.ensemble.pod_uids().await, pods);
    client.list_root(Library::Kazoo, None).unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn members_move_to_another_authority_and_reload_its_secret() {
    let fixture = Fixture::new(3, json!({"tls": "menagerie"})).await;
    let holder = fixture.hold_session().await;
    let authority = Authority::new();
    let blocked_by = |problem| {
        Some(GuardFact::Security(SecurityFact::Certificate { secret: "company".into(), problem }))
    };
    let to_company = json!({"tls": "secret/company"});
    assert_eq!(fixture.blocker(to_company.clone()).await, blocked_by(CertificateProblem::NoSecret));
    fixture.write_certificate("company", &Authority::new(), &authority);
    assert_eq!(
        fixture.blocker(to_company.clone()).await,
        blocked_by(CertificateProblem::Untrusted)
    );

    fixture.write_certificate("company", &authority, &authority);
    fixture.change(to_company).await;
    fixture.wait_until_served(&fixture.write_certificate("company", &authority, &authority)).await;
    Client::new(&fixture).await.list_root(Library::Java, None).unwrap();
    holder.assert_nothing_lost().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn menagerie_stays_on_tls_when_the_certificate_has_expired_or_is_gone() {
    let fixture = Fixture::new(1, json!({})).await;
    let mut authority = Authority::new();
    fixture.write_certificate("company", &authority, &authority);
    fixture.change(json!({"tls": "secret/company"})).await;
    authority.days = -1;
    fixture.wait_until_served(&fixture.write_certificate("company", &authority, &authority)).await;
    let ip = fixture.kubectl(&["get", "pod/zk-0", "-o", "jsonpath={.status.podIP}"]);
    let znodes = fixture.services().znodes();
    let read = async || {
        fixture.services().sessions().close_sessions(&fixture.name);
        znodes.znode_data(&admin(), &fixture.name, "/zookeeper/config").await
    };
    let credential = json!({
        "scope": fixture.name.to_string(),
        "kind": "digest",
        "name": "app",
        "password": "secret",
        "usedFor": "znode_read",
    });
    fixture.server.sign_in().await;
    crate::support::credentials::add(&api_client(&fixture.server, "admin", "*").await, credential)
        .await;

    read().await.unwrap();
    let client = http_client().no_proxy().build().unwrap();
    let listed: Value = client
        .get(format!("http://{ip}:8080/commands/connections"))
        .send()
        .await
        .unwrap()
        .json()
        .await
        .unwrap();
    let has_session = |port: &str| {
        listed[port]
            .as_array()
            .unwrap()
            .iter()
            .any(|connection| connection["session_timeout"] == 20_000)
    };
    assert_eq!(
        [has_session("secure_connections"), has_session("connections")],
        [true, false],
        "{listed}"
    );

    fixture.kubectl(&["delete", "secret/company"]);
    assert!(read().await.is_err());
}

#[tokio::test(flavor = "multi_thread")]
async fn password_for_a_snapshot_goes_through_a_port_forward() {
    let fixture = Fixture::new(1, json!({"tls": "menagerie"})).await;
    let protect = ["zk.set_acls('/', [make_digest_acl('app', 'secret', all=True)])"];
    kazoo(&fixture.ensemble.client_address().await, "/", &protect).await;
    let settings =
        fixture.kubectl(&["get", "configmap", "zk-start", "-o", r"jsonpath={.data.zoo\.cfg}"]);
    let patch = json!({
        "data": {
            "zoo.cfg": settings.replace(
                "admin.snapshot.enabled=false",
                "admin.snapshot.enabled=true",
            ),
        },
    });
    fixture.kubectl(&["patch", "configmap", "zk-start", "-p", &patch.to_string()]);
    fixture.kubectl(&["delete", "pod", "zk-0"]);
    fixture.server.sign_in().await;
    let api = api_client(&fixture.server, "admin", "*").await;
    let credential = json!({
        "scope": fixture.name.to_string(),
        "kind": "digest",
        "name": "app",
        "password": "secret",
        "usedFor": "admin",
    });
    crate::support::credentials::add(&api, credential).await;
    let forward = format!("/namespaces/{}/pods/zk-0/portforward", fixture.name.namespace);
    let count_forwards = || {
        let requests = AuditedRequest::by_user(SERVICE_ACCOUNT);
        requests
            .iter()
            .filter(|request| request.uri.contains(&forward) && request.uri.contains("8080"))
            .count()
    };

    let before = count_forwards();
    let url = format!("/ensembles/{}/snapshot", fixture.name);
    wait_until("the snapshot is sent", 60, async || {
        api.request("GET", &url).send().await.unwrap().status() == 200
    })
    .await;
    wait_until("the API server has logged a port-forward", 5, async || count_forwards() > before)
        .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn no_member_restarts_before_cert_manager_has_issued() {
    let fixture = Fixture::new(1, json!({})).await;
    install_kind("cert-manager.io", "Certificate");
    let pods = fixture.ensemble.pod_uids().await;
    let id = fixture.start(change(json!({"tls": "cluster-issuer/company"}))).await;
    wait_for_state(fixture.services(), &id, 30, |operation| {
        operation.steps[1].checks.iter().any(|check| !check.met)
    })
    .await;
    assert_eq!(fixture.ensemble.pod_uids().await, pods);

    let secret =
        fixture.kubectl(&["get", "certificates", "-o", "jsonpath={.items[0].spec.secretName}"]);
    let authority = Authority::new();
    fixture.write_certificate(&secret, &authority, &authority);
    assert_succeeded(&wait_for_end(fixture.services(), &id, 120).await);
    Client::new(&fixture).await.list_root(Library::Kazoo, None).unwrap();

    fixture.change(json!({"tls": "off"})).await;
    assert_eq!(fixture.kubectl(&["get", "certificates", "-o", "name"]), "");
}

#[tokio::test(flavor = "multi_thread")]
async fn metrics_get_a_service_monitor_while_they_are_on() {
    let fixture = Fixture::new(1, json!({})).await;
    install_kind("monitoring.coreos.com", "ServiceMonitor");
    let configure = |before: Option<&str>, after: Option<&str>| Intent::Configure {
        changes: vec![SettingChange {
            key: SettingKey::MetricsProvider,
            before: before.map(Into::into),
            after: after.map(Into::into),
        }],
        later: false,
    };
    fixture.run(configure(None, Some(PROMETHEUS_PROVIDER))).await;
    let monitor: Value = serde_json::from_str(&fixture.kubectl(&[
        "get",
        "servicemonitor/zk-prometheus",
        "-o",
        "jsonpath={.spec}",
    ]))
    .unwrap();
    let labels = monitor["selector"]["matchLabels"]
        .as_object()
        .unwrap()
        .iter()
        .map(|(key, value)| format!("{key}={}", value.as_str().unwrap()));
    let port = format!(
        "jsonpath={{.items[*].spec.ports[?(@.name=={})].targetPort}}",
        monitor["endpoints"][0]["port"]
    );
    assert_eq!(
        fixture.kubectl(&["get", "services", "-l", &Vec::from_iter(labels).join(","), "-o", &port]),
        "7000"
    );
    assert!(fixture.scrape().await.contains("\nznode_count "));

    fixture.run(configure(Some(PROMETHEUS_PROVIDER), None)).await;
    assert!(
        !fixture.kubectl(&["get", "services,servicemonitors", "-o", "name"]).contains("prometheus")
    );
}
