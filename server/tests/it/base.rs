//! Runs the real binary under a base path on a shared host, with a proxy that either forwards or strips the prefix.

use reqwest::{Client, redirect::Policy};

use crate::support::{
    panel::{TestPanel, patient, test_cluster},
    postgres::TestDatabase,
    process::PanelProcess,
};

const PASSWORD: &str = "0123456789012";

async fn page(client: &Client, url: &str) -> String {
    client.get(url).send().await.unwrap().text().await.unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn all_urls_start_with_base_path() {
    let database = TestDatabase::new().await;
    let variables = [
        ("MENAGERIE_PUBLIC_URL", "https://tools.example/a/menagerie/"),
        ("MENAGERIE_SESSION__SECURE_COOKIE", "false"),
        ("MENAGERIE_FIRST_ADMIN__NAME", "mei"),
        ("MENAGERIE_FIRST_ADMIN__PASSWORD", PASSWORD),
    ];
    let panel = PanelProcess::start_among(&database.url(), &test_cluster(), &variables.map(|(name, value)| (name, value.to_owned())));
    let address = panel.address().await;
    let client = patient().cookie_store(true).redirect(Policy::none()).build().unwrap();
    for proxy in [format!("http://{address}/a/menagerie"), format!("http://{address}")] {
        let leads_to = async |path: &str| TestPanel::leads_to(&client.get(format!("{proxy}{path}")).send().await.unwrap());
        assert_eq!(leads_to("/audit?open=3").await, "/a/menagerie/login?next=%2Faudit%3Fopen%3D3");
        assert!(leads_to("/api/docs").await.starts_with("/a/menagerie/api/docs"));
        let login = page(&client, &format!("{proxy}/login")).await;
        let foreign =
            login.split(['"', '\'']).filter(|text| text.starts_with('/') && !text.starts_with("/a/menagerie") && !text.starts_with("/>"));
        assert_eq!(foreign.collect::<Vec<_>>(), Vec::<&str>::new());
        assert!(page(&client, &format!("{proxy}/pkg/menagerie.css")).await.contains("../fonts/geist.woff2"));
    }

    let below = format!("http://{address}/a/menagerie");
    let form = [("name", "mei"), ("password", PASSWORD), ("next", "/audit?open=3")];
    let until_known = async || {
        let answer = client.post(format!("{below}/login")).header("sec-fetch-site", "same-origin").form(&form).send().await.unwrap();
        (TestPanel::leads_to(&answer), answer.headers().get("set-cookie").map(|cookie| cookie.to_str().unwrap().to_owned()))
    };
    let mut answer = until_known().await;
    for _ in 0..50 {
        if answer.1.is_some() {
            break;
        }
        tokio::time::sleep(std::time::Duration::from_millis(200)).await;
        answer = until_known().await;
    }
    assert_eq!(answer.0, "/a/menagerie/audit?open=3");
    assert!(answer.1.unwrap().contains("Path=/a/menagerie"), "the cookie is hidden from other applications on the host");
    let audit = page(&client, &format!("{below}/audit")).await;
    assert!(audit.contains("href=\"/a/menagerie/operations\""), "{audit}");
    let document: serde_json::Value = client.get(format!("{below}/api/v1/openapi.json")).send().await.unwrap().json().await.unwrap();
    assert_eq!(document["servers"][0]["url"], "/a/menagerie");
}
