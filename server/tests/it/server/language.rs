//! Every page is fully translated into the language that the browser requests or the user selected.

use std::{fs, path::Path};

use aho_corasick::AhoCorasick;
use server::http::ui::page_routes;

use crate::support::{
    kube::offline_cluster,
    members::Members,
    postgres::TestDatabase,
    test_server::{TestServer, config, shared_ensemble_path},
};

/// Returns the multi-word English strings below `path` that have no placeholders.
fn english_sentences(path: &Path) -> Vec<String> {
    if path.is_dir() {
        return fs::read_dir(path)
            .unwrap()
            .flat_map(|entry| english_sentences(&entry.unwrap().path()))
            .collect();
    }
    let source = fs::read_to_string(path).unwrap();
    let lines = source.lines().filter(|line| !line.trim_start().starts_with("//"));
    let literals = lines.flat_map(|line| line.split('"').skip(1).step_by(2));
    // Only the name of this format is a Chinese message of several words without a Chinese
    // character.
    let is_chinese = |text: &str| {
        text == "JSON Lines" || text.contains(|c| ('\u{4e00}'..='\u{9fff}').contains(&c))
    };
    let is_sentence = |text: &&str| {
        text.len() > 6 && text.contains(' ') && !text.contains(['{', '\\', '&', '\''])
    };
    literals.filter(|text| !is_chinese(text)).filter(is_sentence).map(str::to_owned).collect()
}

async fn get_page(server: &TestServer, path: &str, accept_language: &str, cookie: &str) -> String {
    let request = server
        .client
        .get(format!("{}{path}", server.url))
        .header("accept-language", accept_language);
    // Add the cookie to the jar, because a `Cookie` header would replace the session cookie.
    if !cookie.is_empty() {
        let url = server.url.parse().unwrap();
        server.jar.add_cookie_str(cookie, &url);
    }
    request.send().await.unwrap().text().await.unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn every_page_is_fully_translated_to_chinese() {
    let shared = Members::shared().await;
    let database = TestDatabase::new().await;
    let server = TestServer::start(config(&database.url(), vec![shared.cluster()])).await;
    server.sign_in().await;
    shared_ensemble_path(&server).await;
    let sentences =
        english_sentences(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../app/i18n/src/catalogue"));
    let parameters = ["test", shared.namespace.as_str(), "zk", "remove"];
    assert!(sentences.len() > 200);
    let english = AhoCorasick::new(&sentences).unwrap();
    let mut untranslated = Vec::new();
    // Most of the manual is in English.
    for route in page_routes().iter().filter(|route| !route.path().starts_with("/help")) {
        let mut parts = parameters.iter();
        let path: Vec<_> = route
            .path()
            .split('/')
            .map(|part| if part.starts_with('{') { *parts.next().unwrap() } else { part })
            .collect();
        let path = format!(
            "{}{}",
            path.join("/"),
            if route.path().ends_with("/scale") { "?to=5" } else { "" }
        );
        let text = get_page(&server, &path, "zh-CN,zh;q=0.9,en;q=0.8", "").await;
        assert!(text.contains("<html lang=\"zh-Hans\""), "{path}");
        // Skip scripts: the hydration data contains untranslated model values.
        let markup = text
            .split("<script")
            .map(|part| part.split_once("</script>").map_or(part, |(_, rest)| rest))
            .collect::<String>();
        untranslated.extend(
            english
                .find_overlapping_iter(&markup)
                .map(|hit| format!("{path}: {}", &markup[hit.range()])),
        );
    }
    assert!(untranslated.is_empty(), "{}", untranslated.join("\n"));
}

#[tokio::test(flavor = "multi_thread")]
async fn language_choice_persists_and_redirects_back() {
    let database = TestDatabase::new().await;
    let server = TestServer::start(config(&database.url(), vec![offline_cluster()])).await;
    server.sign_in().await;
    assert!(get_page(&server, "/audit", "en", "").await.contains("<html lang=\"en\""));
    let request = server
        .client
        .post(format!("{}/language", server.url))
        .header("sec-fetch-site", "same-origin");
    let response = request
        .header("referer", format!("{}/audit?result=done", server.url))
        .form(&[("to", "zh-Hans")])
        .send()
        .await
        .unwrap();
    assert_eq!(TestServer::location(&response), "/audit?result=done");
    assert!(get_page(&server, "/audit", "en", "").await.contains("<html lang=\"zh-Hans\""));
    assert!(get_page(&server, "/audit", "en", "language=en").await.contains("<html lang=\"en\""));
}
