//! Without a terminal, the command can't ask, so it refuses what it would ask about. So does REST.

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn script_needs_a_flag_to_give_up_the_undo() {
    let fixture = Fixture::new("script").await;
    let hidden = "[make_acl('world', 'anyone', read=True), make_digest_acl('app', 'pw', all=True)]";
    fixture
        .kazoo(&[&format!(
            "zk.create(root + '/q'); [zk.create(root + path, acl={hidden}) for \
             path in ['/a', '/q/b']]"
        )])
        .await;
    fixture.apply("create", json!({ "path": fixture.path("/open") })).await;
    let [single, parent, open] = ["/a", "/q", "/open"].map(|subpath| fixture.path(subpath));
    let state = async || {
        fixture
            .kazoo(&["result = [zk.exists(root + path) and zk.exists(root + path).aversion for \
                path in ['/a', '/q/b', '/open']]"])
            .await
    };
    let commands = [
        ("delete", vec![single.as_str(), "--reason", "x"], "--without-undo"),
        ("clear", vec![&parent, "--confirm", "q", "--reason", "x"], "--without-undo"),
        ("acl", vec![&open, "world:anyone:r", "--reason", "x"], "--allow-lockout"),
    ];
    for (verb, arguments, flag) in &commands {
        let (code, output) = fixture.command(verb, arguments).await;
        assert!(code == 3 && output.contains(flag), "{verb}: {code} {output}");
    }
    assert_eq!(state().await, json!([0, 0, 0]));
    for (verb, mut arguments, flag) in commands {
        arguments.push(flag);
        assert_eq!(fixture.command(verb, &arguments).await.0, 0, "{verb}");
    }
    assert_eq!(state().await, json!([null, null, 1]));
}

#[tokio::test(flavor = "multi_thread")]
async fn rest_refuses_a_loss_until_it_is_accepted() {
    let fixture = Fixture::new("rest-loss").await;
    let hidden = "[make_acl('world', 'anyone', read=True), make_digest_acl('app', 'pw', all=True)]";
    let create = format!("[zk.create(root + path, acl={hidden}) for path in ['/a', '/q/b']]");
    fixture.kazoo(&["zk.create(root + '/q'); zk.create(root + '/open')", &create]).await;
    let state = [
        "result = [zk.exists(root + path) and zk.exists(root + path).aversion for path in ['/a', \
         '/q/b', '/open', '/new']]",
    ];
    let changes = [
        ("delete", json!({ "path": fixture.path("/a") }), "withoutUndo"),
        ("clear", json!({ "path": fixture.path("/q"), "confirm": "q" }), "withoutUndo"),
        (
            "acl",
            json!({ "path": fixture.path("/open"), "acl": ["world:anyone:r"] }),
            "allowLockout",
        ),
        (
            "create",
            json!({ "path": fixture.path("/new"), "acl": ["world:anyone:r"] }),
            "allowLockout",
        ),
    ];
    for (action, body, field) in &changes {
        let refusal = fixture.expect_refusal(action, body.clone()).await;
        assert!(
            refusal.contains(body["path"].as_str().unwrap()) && refusal.contains(field),
            "{action}: {refusal}"
        );
    }
    assert_eq!(fixture.kazoo(&state).await, json!([0, 0, 0, null]));
    for (action, mut body, field) in changes {
        body[field] = true.into();
        fixture.apply(action, body).await;
    }
    assert_eq!(fixture.kazoo(&state).await, json!([null, null, 1, 0]));
}

#[tokio::test(flavor = "multi_thread")]
async fn secret_is_overwritten_only_once_the_loss_is_accepted() {
    let mut fixture = Fixture::new("secret-loss").await;
    // The test configuration lists `/secrets` as secret.
    fixture.root = format!("/secrets{}", fixture.root);
    fixture
        .kazoo(&[
            "zk.ensure_path(root + '/tree/child')",
            "for name in ['a', 'b', 'form']: zk.create(f'{root}/{name}', b'old')",
        ])
        .await;
    let [a, b, tree] = ["/a", "/b", "/tree"].map(|subpath| fixture.path(subpath));
    let versions = [
        "stats = [zk.exists(root + path) for path in ['/a', '/b', '/tree/child']]",
        "result = [stat.version + stat.aversion for stat in stats]",
    ];
    let commands = [
        ("set", vec![a.as_str(), "--text", "new", "--reason", "x"]),
        ("acl", vec![b.as_str(), "world:anyone:ra", "--reason", "x"]),
        ("acl", vec![tree.as_str(), "world:anyone:ra", "--all", "2", "--reason", "x"]),
    ];
    for (verb, arguments) in &commands {
        let (code, output) = fixture.command(verb, arguments).await;
        assert!(code == 3 && output.contains("add --without-undo"), "{verb}: {code} {output}");
    }
    assert_eq!(fixture.kazoo(&versions).await, json!([0, 0, 0]));
    for (verb, mut arguments) in commands {
        arguments.push("--without-undo");
        let (code, output) = fixture.command(verb, &arguments).await;
        assert_eq!(code, 0, "{verb}: {output}");
    }
    assert_eq!(fixture.kazoo(&versions).await, json!([1, 1, 1]));

    // An empty znode has nothing to lose.
    fixture.apply("write", json!({ "path": fixture.root, "version": 0, "text": "new" })).await;

    // The form warns before it is submitted, and promises no undo.
    grant_editor_role(&fixture.server).await;
    let page = fixture.form("write", "/form").await;
    assert_eq!(fixture.submit("write", &page, &[("data", "new")]).await.0, 303);
    assert_eq!(fixture.bytes("/form").await.unwrap(), b"new");
}
