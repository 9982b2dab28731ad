//! Adding, using and removing such an ensemble by page, REST, command and `apply`.

use menagerie_core::config::BackupConfig;
use menagerie_model::{
    access::Scope,
    self_service::policy::{Policy, PolicyAction, Rule},
};

use super::*;
use crate::support::{
    actor, authority::Authority, credentials::create_protected, loopback::ServerConfig,
    operations::wait_until, shell::Shell, users::signed_in_user,
};

#[tokio::test(flavor = "multi_thread")]
async fn page_adds_an_ensemble_once_its_address_is_allowed() {
    let (fixture, machines) = tokio::join!(Fixture::new(), Machines::start("3.9.7", 1));
    let server = &fixture.server;
    let connect_string = format!("{}/kafka", machines.connect_string());
    let form = [
        ("group", "vm"),
        ("name", "zk"),
        ("connectString", connect_string.as_str()),
        ("adminPort", ""),
    ];
    let refused = server
        .get(&TestServer::location(&server.post("/addresses", &form).await))
        .await
        .text()
        .await
        .unwrap();
    assert!(
        refused.contains("is not among the allowed addresses") && refused.contains(&connect_string),
        "{refused}"
    );
    let with_login = server
        .post("/addresses", &[("group", "vm"), ("name", "zk"), ("connectString", "app:hunter2@zk")])
        .await;
    assert!(!TestServer::location(&with_login).contains("hunter2"));

    server.post("/addresses/allow", &[("pattern", &machines.connect_string())]).await;
    assert_eq!(TestServer::location(&server.post("/addresses", &form).await), "/addresses");
    assert!(TestServer::location(&server.post("/addresses", &form).await).contains("Exists"));
    fixture.wait_for_health(HEALTHY).await;
    let page = server.get(ENSEMBLE).await.text().await.unwrap();
    assert!(
        page.contains("only by its address") && page.contains("/znodes?path=%2Fkafka"),
        "{page}"
    );
    for absent in ["/restart", "/scale", "/logs", "/settings", "/delete"] {
        assert!(!page.contains(&format!("{ENSEMBLE}{absent}")), "{absent}");
    }
    assert!(!page.contains("kubectl"));
    let (status, problem) =
        fixture.admin.post(&format!("{ENSEMBLE}/restart"), &json!({"reason": "a test"})).await;
    assert_eq!((status, &problem["kind"]), (409, &json!("not_in_kubernetes")));

    let member = signed_in_user(server, "ana", "viewer", "by_address/vm").await;
    let stranger = signed_in_user(server, "li", "admin", "by_address/other").await;
    assert_eq!(
        (
            member.get(ENSEMBLE).await.status().as_u16(),
            stranger.get(ENSEMBLE).await.status().as_u16()
        ),
        (200, 404)
    );

    server.post("/addresses/remove", &form[..2]).await;
    assert_eq!(fixture.admin.get(ENSEMBLE).await.0, 404);
    let audit = fixture.admin.get("/audit").await.1.to_string();
    assert!(
        ["allow_address", "set_address", "remove_address"]
            .iter()
            .all(|action| audit.contains(action)),
        "{audit}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn clients_history_backups_alerts_and_policies_work_without_kubernetes() {
    let folder = tempfile::tempdir().unwrap();
    let fixture = Fixture::with_config(|config| {
        config.backup =
            BackupConfig { folder: Some(folder.path().into()), ..BackupConfig::default() };
        config.backup.exact.ensembles = vec![Scope::Everything];
        config.history.enabled = true;
        config.alerts.enabled = true;
    });
    let (fixture, mut machines) = tokio::join!(fixture, Machines::start("3.9.7", 1));
    let (admin, services) = (&fixture.admin, &fixture.server.app.services);
    kazoo(&machines.connect_string(), "/app", &["zk.create(root, b'precious')"]).await;
    let shell = Shell::new(&fixture.server.url, &admin.secret);
    assert_eq!(shell.run(&["addresses", "allow", &machines.subnet()]).await.0, 0);
    let (code, output) = shell
        .run(&["addresses", "set", "vm/zk", &machines.connect_string(), "--admin-port", "8080"])
        .await;
    assert!(code == 0 && output.contains("by_address/vm/zk"), "{output}");
    fixture.wait_for_health(HEALTHY).await;

    let client = zookeeper_client::Client::connect(&machines.connect_string()).await.unwrap();
    let session = format!("{:#x}", client.session_id().0);
    let is_listed =
        async || admin.get(&format!("{ENSEMBLE}/clients")).await.1.to_string().contains(&session);
    wait_until("the client is listed", 30, is_listed).await;

    let (code, output) = shell.run(&["backups", "mode", "by_address/vm/zk", "continuous"]).await;
    assert!(code == 0 && output.contains("has no pods"), "{output}");
    let is_backed_up =
        async || admin.get(&format!("{ENSEMBLE}/backups")).await.1["items"][0]["state"] == "done";
    wait_until("a portable backup is made", 60, is_backed_up).await;
    assert!(services.backups().last_exact_backups().iter().all(|last| last.at.is_none()));

    let rules = [(PolicyAction::ZnodeDelete, Rule::NeedsApproval)].into();
    services
        .self_service()
        .save_policy(
            &actor::admin("admin"),
            Policy { rules, ..Policy::new("by_address/vm".parse().unwrap()) },
            None,
            "",
        )
        .await
        .unwrap();
    let deletion = json!({"path": "/app", "version": 0, "reason": "a test"});
    let editor = api_client(&fixture.server, "editor", "*").await;
    assert_eq!(
        editor.post(&format!("{ENSEMBLE}/znode/delete"), &deletion).await.1["kind"],
        "approval_required"
    );
    let (status, request) =
        editor.post(&format!("{ENSEMBLE}/znode/delete?request=true"), &deletion).await;
    assert_eq!(status, 202, "{request}");
    let approver = signed_in_user(&fixture.server, "mei", "approver", "by_address/vm").await;
    approver.post(&format!("/requests/{}/approve", request["id"].as_str().unwrap()), &[]).await;
    wait_until("the approved deletion is made", 30, async || {
        client.check_stat("/app").await.unwrap().is_none()
    })
    .await;

    machines.kill(0);
    let has = async |path: &str, text: &str| admin.get(path).await.1.to_string().contains(text);
    wait_until("the alert fires", 120, async || has("/alerts", "no_quorum").await).await;
    wait_until("the timeline has the outage", 30, async || {
        has(&format!("{ENSEMBLE}/timeline"), "No quorum").await
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn applied_file_brings_tls_sasl_and_digest_credentials() {
    let authority = Authority::new();
    let machines = Machines::spawn(1, |address| {
        let zoo_cfg = "secureClientPort=2281\n\
            serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory\n\
            ssl.keyStore.location=/conf/server.pem\nssl.trustStore.location=/conf/authority.pem\n\
            ssl.hostnameVerification=false\n\
            authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\n";
        let files = [
            ("zoo.cfg", zoo_cfg.to_owned()),
            ("server.pem", authority.issue_for_address(address.ip())),
            ("authority.pem", authority.certificate.clone()),
            ("jaas.conf", r#"Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_app="sesame"; };"#.to_owned()),
        ];
        let jvm_flags =
            ["-Djava.security.auth.login.config=/conf/jaas.conf", "-Dzookeeper.fips-mode=false"]
                .map(str::to_owned)
                .into();
        ServerConfig {
            version: "3.9.7".into(),
            files: files.map(|(name, text)| (name.to_owned(), text)).into(),
            jvm_flags,
        }
    });
    let fixture = Fixture::new().await;
    wait_until("the server serves", 120, async || machines.mode(0).await.is_some()).await;
    let guarded = create_protected(&machines.connect_string(), "owner:secret").await;
    kazoo(
        &machines.connect_string(),
        "/for-app",
        &["zk.create(root, b'by SASL', [make_acl('sasl', 'app', all=True)])"],
    )
    .await;
    allow(&fixture.admin, &machines.subnet()).await;

    let folder = tempfile::tempdir().unwrap();
    let tls_address = std::net::SocketAddr::new(machines.address(0).ip(), 2281);
    let declared = format!(
        "addresses:
  - name: by_address/vm/zk
    connectString: {tls_address}
    tls: true
    credentials:
      - {{kind: tls, name: panel, usedFor: znode_read, secretFrom: {{file: panel.pem}}}}
      - {{kind: sasl, name: app, usedFor: znode_read, secretFrom: {{file: app}}}}
      - {{kind: digest, name: owner, usedFor: znode_read, secretFrom: {{file: owner}}}}
"
    );
    let certificates = authority.issue("panel") + &authority.certificate;
    for (name, text) in [
        ("zk.yaml", declared.as_str()),
        ("panel.pem", &certificates),
        ("app", "sesame\n"),
        ("owner", "secret"),
    ] {
        std::fs::write(folder.path().join(name), text).unwrap();
    }
    let (shell, file) =
        (Shell::new(&fixture.server.url, &fixture.admin.secret), folder.path().join("zk.yaml"));
    let (code, output) = shell.run(&["apply", "-f", file.to_str().unwrap()]).await;
    assert!(code == 0 && !output.contains("sesame"), "{output}");
    assert_eq!(shell.run(&["diff", "-f", file.to_str().unwrap()]).await, (0, String::new()));
    let (code, exported) = shell.run(&["get"]).await;
    assert!(
        code == 0
            && exported.contains(&tls_address.to_string())
            && !exported.contains("ensembles:"),
        "{exported}"
    );
    fixture.wait_for_health(HEALTHY).await;
    assert_eq!(
        (fixture.read(&guarded).await, fixture.read("/for-app").await),
        (json!("a secret plan"), json!("by SASL"))
    );

    // The same server under another address, which its certificate doesn't name.
    let proxy = crate::support::member_proxy::MemberProxy::start(tls_address).await;
    allow(&fixture.admin, &proxy.address.to_string()).await;
    fixture
        .add(json!({"connectString": proxy.address.to_string(), "tls": true, "sameTree": true}))
        .await;
    fixture.wait_for_health(HEALTHY).await;
    assert_eq!(fixture.read(&guarded).await, "ensemble_tls");
}
