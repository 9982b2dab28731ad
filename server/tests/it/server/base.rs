//! Runs the real binary under a base path on a shared host, with a proxy that either forwards or
//! strips the prefix.

use reqwest::{Client, redirect::Policy};

use crate::support::{
    postgres::TestDatabase,
    process::ServerProcess,
    test_server::{TestServer, client_builder, empty_namespace},
};

const PASSWORD: &str = "0123456789012";

async fn get_text(client: &Client, url: &str) -> String {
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
    let server = ServerProcess::start_with_env(
        &database.url(),
        &empty_namespace(),
        &variables.map(|(name, value)| (name, value.to_owned())),
    );
    let address = server.address().await;
    let client = client_builder().cookie_store(true).redirect(Policy::none()).build().unwrap();
    for proxy in [format!("http://{address}/a/menagerie"), format!("http://{address}")] {
        let redirect_target = async |path: &str| {
            TestServer::location(&client.get(format!("{proxy}{path}")).send().await.unwrap())
        };
        assert_eq!(
            redirect_target("/audit?open=3").await,
            "/a/menagerie/login?next=%2Faudit%3Fopen%3D3"
        );
        assert!(redirect_target("/api/docs").await.starts_with("/a/menagerie/api/docs"));
        let login = get_text(&client, &format!("{proxy}/login")).await;
        let unprefixed = login.split(['"', '\'']).filter(|text| {
            text.starts_with('/') && !text.starts_with("/a/menagerie") && !text.starts_with("/>")
        });
        assert_eq!(unprefixed.collect::<Vec<_>>(), Vec::<&str>::new());
        assert!(
            get_text(&client, &format!("{proxy}/pkg/menagerie.css"))
                .await
                .contains("../fonts/geist.woff2")
        );
    }

    let base_url = format!("http://{address}/a/menagerie");
    let form = [("name", "mei"), ("password", PASSWORD), ("next", "/audit?open=3")];
    let try_sign_in = async || {
        let response = client
            .post(format!("{base_url}/login"))
            .header("sec-fetch-site", "same-origin")
            .form(&form)
            .send()
            .await
            .unwrap();
        (
            TestServer::location(&response),
            response.headers().get("set-cookie").map(|cookie| cookie.to_str().unwrap().to_owned()),
        )
    };
    let mut response = try_sign_in().await;
    for _ in 0..50 {
        if response.1.is_some() {
            break;
        }
        tokio::time::sleep(std::time::Duration::from_millis(200)).await;
        response = try_sign_in().await;
    }
    assert_eq!(response.0, "/a/menagerie/audit?open=3");
    assert!(
        response.1.unwrap().contains("Path=/a/menagerie"),
        "the cookie is hidden from other applications on the host"
    );
    let audit = get_text(&client, &format!("{base_url}/audit")).await;
    assert!(audit.contains("href=\"/a/menagerie/changes\""), "{audit}");
    let document: serde_json::Value = client
        .get(format!("{base_url}/api/v1/openapi.json"))
        .send()
        .await
        .unwrap()
        .json()
        .await
        .unwrap();
    assert_eq!(document["servers"][0]["url"], "/a/menagerie");
}
