//! Static assets, which are embedded in the binary and need no directory on disk.

use reqwest::{StatusCode, header};

use crate::support::{
    postgres::TestDatabase,
    test_server::{TestServer, config},
};

#[tokio::test(flavor = "multi_thread")]
async fn embedded_assets_are_served_with_cache_headers() {
    let database = TestDatabase::new().await;
    let server = TestServer::start(config(&database.url(), Vec::new())).await;
    let style = server.get("/pkg/menagerie.css").await;
    assert_eq!(style.headers()[header::CONTENT_TYPE], "text/css");
    let etag = style.headers()[header::ETAG].clone();
    let text = style.text().await.unwrap();
    for file in ["tokens.css", "frame.css", "pages/fleet.css"] {
        let source = std::fs::read_to_string(format!("../style/{file}")).unwrap();
        assert!(text.contains(&source), "{file} is missing from the stylesheet");
    }
    let revalidated = server
        .client
        .get(format!("{}/pkg/menagerie.css", server.url))
        .header(header::IF_NONE_MATCH, etag)
        .send()
        .await
        .unwrap();
    assert_eq!(revalidated.status(), StatusCode::NOT_MODIFIED);

    let font = server.get("/fonts/geist.woff2").await;
    assert_eq!(font.headers()[header::CACHE_CONTROL], "public, max-age=31536000, immutable");
    assert_eq!(
        font.bytes().await.unwrap(),
        std::fs::read("../style/assets/fonts/geist.woff2").unwrap()
    );
    let editor = server.get("/editor/editor.js").await;
    assert_eq!(editor.headers()[header::CONTENT_TYPE], "text/javascript");
    assert!(editor.text().await.unwrap().contains("znode-editor"));
    assert_eq!(server.get("/mark.svg").await.headers()[header::CONTENT_TYPE], "image/svg+xml");
    assert_eq!(server.get("/pkg/other.css").await.status(), StatusCode::NOT_FOUND);
    // A development build embeds no scripts, so the page references none.
    let page = server.get("/login").await.text().await.unwrap();
    assert!(page.contains("/pkg/menagerie.css") && !page.contains("/pkg/menagerie.js"), "{page}");
}

#[tokio::test(flavor = "multi_thread")]
async fn site_root_overrides_embedded_assets() {
    let database = TestDatabase::new().await;
    let folder = tempfile::tempdir().unwrap();
    std::fs::create_dir(folder.path().join("pkg")).unwrap();
    for name in ["menagerie.js", "menagerie.wasm", "menagerie.css"] {
        std::fs::write(folder.path().join("pkg").join(name), name).unwrap();
    }
    let mut config = config(&database.url(), Vec::new());
    config.site_root = Some(folder.path().into());
    let server = TestServer::start(config).await;
    assert_eq!(server.get("/pkg/menagerie.css").await.text().await.unwrap(), "menagerie.css");
    assert_eq!(
        server.get("/pkg/menagerie.wasm").await.headers()[header::CONTENT_TYPE],
        "application/wasm"
    );
    assert!(server.get("/login").await.text().await.unwrap().contains("/pkg/menagerie.js"));
}
