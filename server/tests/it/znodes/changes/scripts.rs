//! Without a terminal, the command can't ask, so it refuses what it would ask about.

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn script_needs_a_flag_to_give_up_the_undo() {
    let fixture = Fixture::new("script").await;
    let hidden = "[make_acl('world', 'anyone', read=True), make_digest_acl('app', 'pw', all=True)]";
    fixture.kazoo(&[&format!("zk.create(root + '/q'); [zk.create(root + path, acl={hidden}) for path in ['/a', '/q/b']]")]).await;
    fixture.apply("create", json!({ "path": fixture.path("/open") })).await;
    let [single, parent, open] = ["/a", "/q", "/open"].map(|subpath| fixture.path(subpath));
    let state = async || {
        fixture.kazoo(&["result = [zk.exists(root + path) and zk.exists(root + path).aversion for path in ['/a', '/q/b', '/open']]"]).await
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
