//! ACLs with unusual entries, and those that would lock Menagerie out.

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn entries_keep_commas_spaces_and_empty_permissions() {
    let desk = Desk::new("entries").await;
    let acl = ["world:anyone:cdrwa", "digest:Lee, Ann:xQJmxLMiHGwaqBvst5y6rkB6HQs=:r", "ip:10.0.0.0/8:"];
    desk.done("create", json!({ "path": desk.at("/a"), "acl": acl })).await;
    let before = desk.other().await.get_acl(&desk.at("/a")).await.unwrap().0;
    let ids: Vec<_> = before.iter().map(zookeeper_client::Acl::id).collect();
    assert_eq!(ids, ["anyone", "Lee, Ann:xQJmxLMiHGwaqBvst5y6rkB6HQs=", "10.0.0.0/8"]);

    edits(&desk.panel).await;
    let page = desk.form("acl", "/a").await;
    let shown = "world:anyone:cdrwa\ndigest:Lee, Ann:x:r\nip:10.0.0.0/8:\n";
    assert!(page.contains(shown), "{page}");
    assert_eq!(desk.submit("acl", &page, &[("acl", shown)]).await.0, 303);
    assert_eq!(desk.other().await.get_acl(&desk.at("/a")).await.unwrap().0, before);
}

#[tokio::test(flavor = "multi_thread")]
async fn password_in_place_of_a_digest_is_refused() {
    let desk = Desk::new("password").await;
    let refused = desk.refused("acl", json!({ "path": desk.root, "version": 0, "acl": ["digest:app:example-password:cdrwa"] })).await;
    assert!(refused.contains("takes a hash") && !refused.contains("example-password"), "{refused}");
    assert_eq!(desk.bytes("").await.unwrap(), b"root");
}

#[tokio::test(flavor = "multi_thread")]
async fn lockout_warning_appears_despite_unreadable_child() {
    let desk = Desk::new("closed-child").await;
    edits(&desk.panel).await;
    let closed = "digest:app:xQJmxLMiHGwaqBvst5y6rkB6HQs=:cdrwa";
    desk.done("create", json!({ "path": desk.at("/a") })).await;
    desk.done("create", json!({ "path": desk.at("/a/closed"), "acl": [closed] })).await;
    let page = desk.form("acl", "/a").await;
    assert!(page.contains("Save ACL"), "{page}");
    let (ensemble, path) = (desk.address.trim_start_matches("/ensembles/"), desk.at("/a"));
    let arguments = ["znodes", "acl", ensemble, &path, closed, "--reason", "x", "2>&1"];
    let (code, output) = Shell::new(&desk.panel.url, &desk.editor.secret).piped(&arguments, "cat").await;
    assert!(code == 0 && output.contains("may lock Menagerie out"), "{code} {output}");
}

#[tokio::test(flavor = "multi_thread")]
async fn lockout_is_saved_only_after_a_warning() {
    let desk = Desk::new("lockout").await;
    edits(&desk.panel).await;
    desk.done("create", json!({ "path": desk.at("/a") })).await;
    let closed = "digest:app:xQJmxLMiHGwaqBvst5y6rkB6HQs=:cdrwa";
    for (acl, expected) in [(closed, true), ("world:anyone:r", true), ("world:anyone:ra", false)] {
        assert_eq!(desk.done("acl?dryRun=true", json!({ "path": desk.at("/a"), "acl": [acl] })).await["locksOut"], expected, "{acl}");
    }
    let (status, page) = desk.submit("acl", &desk.form("acl", "/a").await, &[("acl", closed)]).await;
    assert!(status == 409 && page.contains("may lock Menagerie out") && desk.bytes("/a").await.is_some(), "{page}");
    assert_eq!(desk.submit("acl", &page, &[("acl", closed), ("lockout", "yes")]).await.0, 303);
    assert_eq!(desk.bytes("/a").await, None);

    let typed = json!({ "znodes": [{ "path": desk.at("/b"), "acl": ["digest:app:example-password:cdrwa"] }] });
    assert!(desk.refused("import", typed).await.contains("takes a hash"));
}
