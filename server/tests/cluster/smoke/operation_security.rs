//! An ensemble that is created with the production features has each of them.

use serde_json::{Value, json};

use crate::{
    actions::security::{
        Fixture,
        clients::{Client, Library},
    },
    support::authority::Authority,
};

#[tokio::test(flavor = "multi_thread")]
async fn created_ensemble_serves_only_the_snippets_with_the_right_password_and_ca() {
    let fields = json!({
        "tls": "menagerie",
        "plaintext": "no",
        "memberSasl": "yes",
        "requireSasl": "yes",
        "addUsers": "app",
        "metrics": "yes",
        "settings": "jute.maxbuffer = 4194304",
        "logFormat": "json",
        "jvmOptions": "-XX:MaxDirectMemorySize=64m",
        "nodeAffinity": "kubernetes.io/os in (linux)",
        "zoneSpread": "preferred",
    });
    let fixture = Fixture::new(1, fields).await;
    fixture.assert_menagerie_has_access().await;
    assert!(fixture.scrape().await.contains("\nznode_count "));
    let log = fixture.kubectl(&["logs", "zk-0"]);
    assert!(log.contains("-XX:MaxDirectMemorySize=64m"), "{log}");
    assert!(
        fixture
            .kubectl(&["exec", "zk-0", "--", "cat", "/proc/1/cmdline"])
            .contains("-Djute.maxbuffer=4194304")
    );
    assert!(
        serde_json::from_str::<Value>(log.lines().last().unwrap()).unwrap()["message"].is_string()
    );

    let client = Client::new(&fixture).await;
    let login = fixture.login("app", 1);
    let libraries = [Library::Java, Library::Kazoo];
    for library in libraries {
        assert!(client.list_root(library, Some(&login)).unwrap().contains("zookeeper"));
        assert!(
            client.list_root(library, Some(&("app".into(), "wrong".into()))).is_err(),
            "{library:?}"
        );
    }
    assert!(client.list_root(Library::Java, None).is_err());
    client.write("ca.pem", &Authority::new().certificate);
    for library in libraries {
        assert!(client.list_root(library, Some(&login)).is_err(), "{library:?}");
    }
}
