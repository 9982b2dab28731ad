//! The forms keep names and data as they are.

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn markup_in_a_text_area_stays_text() {
    let desk = Desk::new("markup").await;
    edits(&desk.panel).await;
    desk.plant("/a", b"\n&amp;</textarea><b id=injected>").await;
    let page = desk.form("write", "/a").await;
    assert!(page.contains(">\n\n&amp;amp;&lt;/textarea>&lt;b id=injected></textarea>"), "{page}");

    let restart = format!("{}/restart?problem=plan_outdated&reason=%3C/textarea%3E%3Cb%20id=injected%3E", desk.address);
    let page = desk.panel.get(&restart).await.text().await.unwrap();
    assert!(page.contains("&lt;/textarea>&lt;b id=injected></textarea>"), "{page}");
}
