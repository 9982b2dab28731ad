//! A change reaches the tree that the user chose, and no other.

use std::fs;

use super::{visibility::start_proxy, *};
use crate::support::{loopback::ServerConfig, shell::Shell, standalone::Standalone};

const CREATE_ORDER: &[&str] = &["zk.create(root, b'paid')"];

async fn has_order(address: &str) -> bool {
    kazoo(address, "/order", &["result = zk.exists(root) is not None"]).await == true
}

impl Fixture {
    async fn wait_for_order(&self) {
        self.server
            .wait_until("the order is read", async || self.read("/order").await == "paid")
            .await;
    }
}

async fn delete_order(editor: &ApiClient) -> Value {
    let (status, change) = editor
        .post(
            &format!("{ENSEMBLE}/znode/delete"),
            &json!({"path": "/order", "version": 0, "reason": "a test"}),
        )
        .await;
    assert_eq!(status, 200, "{change}");
    change
}

#[tokio::test(flavor = "multi_thread")]
async fn delete_on_a_standalone_copy_leaves_the_original_alone() {
    let original = Machines::spawn(1, |address| {
        let zoo_cfg = format!("standaloneEnabled=false\nserver.1={}:2888:3888\n", address.ip());
        ServerConfig {
            version: "3.9.7".into(),
            files: [("zoo.cfg".into(), zoo_cfg)].into(),
            jvm_flags: Vec::new(),
        }
    });
    let (fixture, ()) = tokio::join!(Fixture::new(), original.wait_until_serving());
    kazoo(&original.connect_string(), "/order", CREATE_ORDER).await;
    let folder = tempfile::tempdir().unwrap();
    fs::create_dir(folder.path().join("version-2")).unwrap();
    for file in fs::read_dir(original.data_folder(0).join("version-2")).unwrap().flatten() {
        fs::copy(file.path(), folder.path().join("version-2").join(file.file_name())).unwrap();
    }
    let copy = Standalone::start("3.9.7", folder.path(), &[]).await;
    let copied_config =
        kazoo(&copy.address, "/zookeeper/config", &["result = zk.get(root)[0].decode()"]).await;
    assert!(
        copied_config.to_string().contains(&original.address(0).ip().to_string()),
        "{copied_config}"
    );
    allow(&fixture.admin, "127.0.0.0/8").await;
    let editor = api_client(&fixture.server, "editor", "*").await;

    fixture.add(json!({"connectString": copy.address})).await;
    let ensemble = fixture.wait_for_health(HEALTHY).await;
    delete_order(&editor).await;
    assert_eq!(
        [has_order(&original.connect_string()).await, has_order(&copy.address).await],
        [true, false]
    );
    assert_eq!(
        (&ensemble["members"][0]["pod"], &ensemble["members"][0]["state"]),
        (&json!(copy.address), &json!("standalone"))
    );

    // Without four-letter commands, nothing says that the copy is standalone.
    kazoo(&copy.address, "/order", CREATE_ORDER).await;
    let (proxy, _task) =
        start_proxy("127.0.0.1:0", vec![copy.address.parse().unwrap()], true).await;
    fixture.add(json!({"connectString": proxy.to_string(), "sameTree": true})).await;
    fixture.wait_for_order().await;
    delete_order(&editor).await;
    assert_eq!(
        [has_order(&original.connect_string()).await, has_order(&copy.address).await],
        [true, false]
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn undo_bookmarks_and_credentials_stay_with_their_tree() {
    let (fixture, first, second) =
        tokio::join!(Fixture::new(), Machines::start("3.9.7", 1), Machines::start("3.9.7", 1));
    allow(&fixture.admin, "127.0.0.0/8").await;
    let editor = api_client(&fixture.server, "editor", "*").await;
    kazoo(&first.connect_string(), "/order", CREATE_ORDER).await;
    fixture.add(json!({"connectString": first.connect_string()})).await;
    let credential = json!({
        "scope": "by_address/vm/zk",
        "kind": "digest",
        "name": "app",
        "password": "secret",
        "usedFor": "znode_read",
    });
    crate::support::credentials::add(&fixture.admin, credential).await;
    fixture.server.post(&format!("{ENSEMBLE}/znodes/bookmark"), &[("path", "/often-used")]).await;
    fixture.wait_for_order().await;
    let change = delete_order(&editor).await;
    // Whether the undo, the bookmark and the credential are offered.
    let offers = async || {
        fixture.wait_for_health(HEALTHY).await;
        let changes = editor.get(&format!("{ENSEMBLE}/znode/changes?path=/")).await.1;
        let explorer =
            fixture.server.get(&format!("{ENSEMBLE}/znodes")).await.text().await.unwrap();
        let credentials = fixture.admin.get("/credentials").await.1;
        [
            changes["items"][0]["undoable"] == true,
            explorer.contains("often-used"),
            credentials["items"][0]["unconfirmed"] == json!([]),
        ]
    };
    assert_eq!(offers().await, [true; 3]);

    let (other_route, _task) = start_proxy("127.0.0.1:0", vec![first.address(0)], false).await;
    // A busy server may miss the time limit of a proof.
    let change_to = async |connect_string: String| {
        let body = json!({"connectString": connect_string});
        fixture
            .server
            .wait_until("the address is changed", async || {
                save_address(&fixture.admin, "zk", &body).await.0 == 200
            })
            .await;
    };
    change_to(other_route.to_string()).await;
    assert_eq!(offers().await, [true; 3], "another address of the same tree");

    let shell = Shell::new(&fixture.server.url, &fixture.admin.secret);
    assert_eq!(
        shell.run(&["addresses", "set", "vm/zk", &second.connect_string(), "--same-tree"]).await.0,
        0
    );
    assert_eq!(offers().await, [true; 3], "confirmed by an administrator");
    fixture.add(json!({"connectString": first.connect_string(), "sameTree": true})).await;

    let silent = format!("{}:2190", first.address(0).ip());
    for unproven in [format!("{},{}", first.connect_string(), second.connect_string()), silent] {
        let (code, output) = shell.run(&["addresses", "set", "vm/zk", &unproven]).await;
        assert!(code != 0 && output.contains("--new-tree"), "{output}");
    }
    change_to(second.connect_string()).await;
    assert_eq!(offers().await, [false; 3], "another tree");
    let (status, _) =
        editor.post(&format!("{ENSEMBLE}/znode/undo"), &json!({"number": change["number"]})).await;
    assert!(status >= 400 && !has_order(&second.connect_string()).await);
}

#[tokio::test(flavor = "multi_thread")]
async fn page_asks_about_an_unproven_tree_and_changes_only_what_was_edited() {
    let (fixture, first) = tokio::join!(Fixture::new(), Machines::start("3.9.7", 1));
    let (server, was, silent) =
        (&fixture.server, first.connect_string(), format!("{}:2190", first.address(0).ip()));
    allow(&fixture.admin, &first.subnet()).await;
    // Someone else has set the port since the form was opened.
    fixture.add(json!({"connectString": was, "adminPort": 8080})).await;
    let original = json!({"connectString": was}).to_string();
    let mut form = vec![
        ("edit", "true"),
        ("group", "vm"),
        ("name", "zk"),
        ("connectString", &silent),
        ("original", &original),
    ];
    let stored = async || fixture.admin.get("/addresses").await.1["items"][0].take();

    let page = server
        .get(&TestServer::location(&server.post("/addresses", &form).await))
        .await
        .text()
        .await
        .unwrap();
    assert!(page.contains("It is another tree.") && page.contains(&silent), "{page}");
    assert_eq!(stored().await["connectString"], was);

    form.push(("tree", "new"));
    assert_eq!(TestServer::location(&server.post("/addresses", &form).await), "/addresses");
    let stored = stored().await;
    assert_eq!((&stored["connectString"], &stored["adminPort"]), (&json!(silent), &json!(8080)));
}
