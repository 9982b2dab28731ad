//! The forms preserve znode names and data exactly.

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn markup_in_text_area_is_escaped() {
    let desk = Desk::new("markup").await;
    edits(&desk.panel).await;
    desk.plant("/a", b"\n&amp;</textarea><b id=injected>").await;
    let page = desk.form("write", "/a").await;
    assert!(page.contains(">\n\n&amp;amp;&lt;/textarea>&lt;b id=injected></textarea>"), "{page}");

    let restart = format!("{}/restart?problem=plan_outdated&reason=%3C/textarea%3E%3Cb%20id=injected%3E", desk.address);
    let page = desk.panel.get(&restart).await.text().await.unwrap();
    assert!(page.contains("&lt;/textarea>&lt;b id=injected></textarea>"), "{page}");
}

#[tokio::test(flavor = "multi_thread")]
async fn spaces_around_name_are_preserved() {
    let desk = Desk::new("spaces").await;
    edits(&desk.panel).await;
    desk.plant("/blue", b"in use").await;
    for name in ["/blue ", "/ blue", "/blue\u{3000}", "/ "] {
        let (path, moved) = (desk.at(name), format!("/moved{} ", &name[1..]));
        desk.done("create", json!({ "path": path, "text": "new" })).await;
        desk.done("write", json!({ "path": path, "version": 0, "text": "changed" })).await;
        desk.done("acl", json!({ "path": path, "version": 0, "acl": ["world:anyone:ra"] })).await;
        desk.done("move", json!({ "path": path, "to": desk.at(&moved) })).await;
        assert_eq!(desk.bytes(&moved).await.unwrap(), b"changed", "{name:?}");
        assert_eq!(desk.submit("delete", &desk.form("delete", &moved).await, &[]).await.0, 303);
        assert_eq!(desk.other().await.list_children(&desk.root).await.unwrap(), ["blue"], "{name:?}");
    }
    let (data, stat) = desk.other().await.get_data(&desk.at("/blue")).await.unwrap();
    assert_eq!((data.as_slice(), stat.version, stat.aversion), (&b"in use"[..], 0, 0));
}
