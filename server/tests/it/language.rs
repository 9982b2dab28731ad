//! Every page is fully translated into the language that the browser requests or the user selected.

use std::{fs, path::Path};

use aho_corasick::AhoCorasick;
use server::http::ui::addresses;

use crate::support::{
    members::Members,
    panel::{TestPanel, config, empty_namespace, known, test_cluster},
    postgres::TestDatabase,
};

/// Returns the multi-word strings of the English catalogue that have no placeholders.
fn english() -> Vec<String> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../app/i18n/src/en");
    let sources = fs::read_dir(folder).unwrap().map(|entry| fs::read_to_string(entry.unwrap().path()).unwrap());
    let all = sources.flat_map(|source| {
        let lines = source.lines().filter(|line| !line.trim_start().starts_with("//")).map(str::to_owned).collect::<Vec<_>>();
        lines.into_iter().flat_map(|line| line.split('"').skip(1).step_by(2).map(str::to_owned).collect::<Vec<_>>())
    });
    all.filter(|text| text.len() > 6 && text.contains(' ') && !text.contains(['{', '\\', '&', '\''])).collect()
}

async fn page(panel: &TestPanel, path: &str, wish: &str, cookie: &str) -> String {
    let request = panel.client.get(format!("{}{path}", panel.url)).header("accept-language", wish);
    // Add the cookie to the jar, because a `Cookie` header would replace the session cookie.
    if !cookie.is_empty() {
        let url = panel.url.parse().unwrap();
        panel.jar.add_cookie_str(cookie, &url);
    }
    request.send().await.unwrap().text().await.unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn every_page_is_fully_translated_to_chinese() {
    let shared = Members::shared().await;
    let database = TestDatabase::new().await;
    let panel = TestPanel::start(config(&database.url(), vec![test_cluster()])).await;
    panel.sign_in().await;
    known(&panel).await;
    let (sentences, name) = (english(), ["test", shared.namespace.as_str(), "zk", "remove"]);
    assert!(sentences.len() > 200);
    let english = AhoCorasick::new(&sentences).unwrap();
    let mut left = Vec::new();
    for route in addresses() {
        let mut parts = name.iter();
        let path: Vec<_> = route.path().split('/').map(|part| if part.starts_with('{') { *parts.next().unwrap() } else { part }).collect();
        let path = format!("{}{}", path.join("/"), if route.path().ends_with("/scale") { "?to=5" } else { "" });
        let text = page(&panel, &path, "zh-CN,zh;q=0.9,en;q=0.8", "").await;
        assert!(text.contains("<html lang=\"zh-Hans\""), "{path}");
        // Skip scripts: the hydration data contains untranslated model values.
        let shown = text.split("<script").map(|part| part.split_once("</script>").map_or(part, |(_, rest)| rest)).collect::<String>();
        left.extend(english.find_overlapping_iter(&shown).map(|found| format!("{path}: {}", &shown[found.range()])));
    }
    assert!(left.is_empty(), "{}", left.join("\n"));
}

#[tokio::test(flavor = "multi_thread")]
async fn language_choice_persists_and_redirects_back() {
    let database = TestDatabase::new().await;
    let panel = TestPanel::start(config(&database.url(), vec![empty_namespace()])).await;
    panel.sign_in().await;
    assert!(page(&panel, "/audit", "en", "").await.contains("<html lang=\"en\""));
    let request = panel.client.post(format!("{}/language", panel.url)).header("sec-fetch-site", "same-origin");
    let answer = request.header("referer", format!("{}/audit?result=done", panel.url)).form(&[("to", "zh-Hans")]).send().await.unwrap();
    assert_eq!(TestPanel::leads_to(&answer), "/audit?result=done");
    assert!(page(&panel, "/audit", "en", "").await.contains("<html lang=\"zh-Hans\""));
    assert!(page(&panel, "/audit", "en", "language=en").await.contains("<html lang=\"en\""));
}
