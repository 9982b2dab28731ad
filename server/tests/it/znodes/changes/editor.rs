//! The forms preserve znode names and data exactly.

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn markup_in_text_area_is_escaped() {
    let fixture = Fixture::new("markup").await;
    grant_editor_role(&fixture.server).await;
    fixture.seed("/a", b"\n&amp;</textarea><b id=injected>").await;
    let page = fixture.form("write", "/a").await;
    assert!(page.contains(">\n\n&amp;amp;&lt;/textarea>&lt;b id=injected></textarea>"), "{page}");

    let restart = format!(
        "{}/restart?problem=plan_outdated&reason=%3C/textarea%3E%3Cb%20id=injected%3E",
        fixture.ensemble_url
    );
    let page = fixture.server.get(&restart).await.text().await.unwrap();
    assert!(page.contains("&lt;/textarea>&lt;b id=injected></textarea>"), "{page}");
}

#[tokio::test(flavor = "multi_thread")]
async fn spaces_around_name_are_preserved() {
    let fixture = Fixture::new("spaces").await;
    grant_editor_role(&fixture.server).await;
    fixture.seed("/blue", b"in use").await;
    for name in ["/blue ", "/ blue", "/blue\u{3000}", "/ "] {
        let path = fixture.path(name);
        let moved = format!("/moved{} ", &name[1..]);
        fixture.apply("create", json!({ "path": path, "text": "new" })).await;
        fixture.apply("write", json!({ "path": path, "version": 0, "text": "changed" })).await;
        fixture
            .apply("acl", json!({ "path": path, "version": 0, "acl": ["world:anyone:ra"] }))
            .await;
        fixture.apply("move", json!({ "path": path, "to": fixture.path(&moved) })).await;
        assert_eq!(fixture.bytes(&moved).await.unwrap(), b"changed", "{name:?}");
        assert_eq!(
            fixture.submit("delete", &fixture.form("delete", &moved).await, &[]).await.0,
            303
        );
        assert_eq!(
            fixture.zk_client().await.list_children(&fixture.root).await.unwrap(),
            ["blue"],
            "{name:?}"
        );
    }
    let (data, stat) = fixture.zk_client().await.get_data(&fixture.path("/blue")).await.unwrap();
    assert_eq!((data.as_slice(), stat.version, stat.aversion), (&b"in use"[..], 0, 0));
}

#[tokio::test(flavor = "multi_thread")]
async fn delete_of_grown_subtree_must_be_ticked_again() {
    let fixture = Fixture::new("grown").await;
    grant_editor_role(&fixture.server).await;
    for subpath in ["/t", "/t/a"] {
        fixture.apply("create", json!({ "path": fixture.path(subpath), "text": "" })).await;
    }
    let is_ticked = |page: &str| {
        page.split('<').find(|tag| tag.contains("name=\"below\"")).unwrap().contains("checked")
    };
    let form = fixture.form("delete", "/t").await;
    let (_, page) =
        fixture.submit("delete", &form, &[("below", "yes"), ("start_at", "soon")]).await;
    assert!(is_ticked(&page), "another mistake keeps the input: {page}");

    fixture.apply("create", json!({ "path": fixture.path("/t/b"), "text": "new" })).await;
    let (status, page) = fixture.submit("delete", &form, &[("below", "yes")]).await;
    assert!(status != 303 && !is_ticked(&page), "{page}");
    assert_ne!(fixture.submit("delete", &page, &[]).await.0, 303);
    assert_eq!(fixture.bytes("/t/b").await.unwrap(), b"new");
}
