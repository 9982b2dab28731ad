//! Users and tokens over REST: everything that the access pages can do, and the rejection of
//! invalid tokens.

use futures::StreamExt;
use menagerie_core::tls::http_client;
use menagerie_model::{
    access::{Binding, Role, Scope},
    audit::AuditAction,
};
use menagerie_store::{AccessChange, AuditIntent, NewToken};
use menagerie_view::access::token::TokenForm;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use tokio::time::{Duration, timeout};

use crate::support::{
    actor,
    kube::offline_cluster,
    members::Members,
    test_server::{TestServer, shared_ensemble_path, signed_in_to},
    users::{ApiClient, api_client, signed_in_user, status_and_json},
};

async fn send(client: &ApiClient, method: &str, path: &str) -> (u16, Value) {
    status_and_json(client.request(method, path).send().await.unwrap()).await
}

#[tokio::test(flavor = "multi_thread")]
async fn users_are_managed_over_rest() {
    let (server, _database) = signed_in_to(offline_cluster()).await;
    let admin = api_client(&server, "admin", "*").await;
    let (status, added) = admin
        .post(
            "/people",
            &json!({ "name": "mei", "kind": "person", "role": "viewer", "scope": "test" }),
        )
        .await;
    assert_eq!(status, 201);
    let user_url = format!("/people/{}", added["id"].as_str().unwrap());
    let sign_in = async |password: &Value| {
        let form = [("name", "mei"), ("password", password.as_str().unwrap()), ("next", "/")];
        let client = http_client()
            .cookie_store(true)
            .redirect(reqwest::redirect::Policy::none())
            .build()
            .unwrap();
        let response = client
            .post(format!("{}/login", server.url))
            .header("sec-fetch-site", "same-origin")
            .form(&form)
            .send()
            .await
            .unwrap();
        TestServer::location(&response) == "/"
    };
    assert!(sign_in(&added["secret"]).await);

    let (status, binding) = admin
        .post(
            &format!("{user_url}/bindings"),
            &json!({ "role": "operator", "scope": "test/orders" }),
        )
        .await;
    assert_eq!((status, binding["scope"].as_str()), (201, Some("test/orders")));
    assert_eq!(admin.get(&user_url).await.1["bindings"].as_array().map(Vec::len), Some(2));
    assert_eq!(
        send(&admin, "DELETE", &format!("/bindings/{}", binding["id"].as_str().unwrap())).await.0,
        204
    );

    let (_, sessions) = admin.get(&format!("{user_url}/sessions")).await;
    let key = sessions["items"][0]["key"].as_str().expect("the user is signed in");
    assert_eq!(send(&admin, "DELETE", &format!("{user_url}/sessions/{key}")).await.0, 204);
    assert_eq!(admin.get(&format!("{user_url}/sessions")).await.1["total"], 0);

    let (status, reset) = admin.post(&format!("{user_url}/password"), &json!({})).await;
    assert_eq!(status, 201);
    assert!(
        !sign_in(&added["secret"]).await && sign_in(&reset["secret"]).await,
        "only the new password works"
    );

    for _ in 0..2 {
        assert_eq!(
            send(&admin, "POST", &format!("{user_url}/disable")).await.0,
            204,
            "disabling is idempotent"
        );
    }
    assert_eq!(admin.get(&user_url).await.1["disabled"], true);
    assert!(!sign_in(&reset["secret"]).await);
    assert_eq!(send(&admin, "POST", &format!("{user_url}/enable")).await.0, 204);
    assert!(sign_in(&reset["secret"]).await);
    assert_eq!(admin.get("/people/nobody").await.1["kind"], "no_account");
    let (status, refused) =
        admin.post("/me/password", &json!({ "old": "x", "new": "correct horse battery" })).await;
    assert_eq!(
        (status, refused["kind"].as_str()),
        (403, Some("forbidden")),
        "a token cannot set a password"
    );
    let (_, audit) = admin.get("/audit?action=disable_account").await;
    assert_eq!(audit["total"], 1, "a request that changes nothing is not audited");
}

#[tokio::test(flavor = "multi_thread")]
async fn service_account_token_records_last_use() {
    let (server, _database) = signed_in_to(offline_cluster()).await;
    let admin = api_client(&server, "admin", "*").await;
    let (_, added) = admin
        .post(
            "/people",
            &json!({ "name": "ci", "kind": "service", "role": "viewer", "scope": "*" }),
        )
        .await;
    assert_eq!(added["secret"], Value::Null, "a service account has no password");
    let form = TokenForm {
        name: "nightly".into(),
        role: "viewer".into(),
        scope: "*".into(),
        days: "1".into(),
        account: added["id"].as_str().unwrap().into(),
    };
    let (_, issued) =
        server.app.services.access().create_token(&actor::admin("admin"), &form).await.unwrap();
    let ci = ApiClient::new(&server.url, &issued.secret);
    assert_eq!(ci.get("/me").await.1["name"], "ci");
    server.app.services.accounts.flush_activity().await.unwrap();
    let (_, tokens) = admin.get("/tokens").await;
    let used = tokens["items"]
        .as_array()
        .unwrap()
        .iter()
        .find(|token| token["name"] == "nightly")
        .unwrap();
    assert!(
        used["lastUsedAt"].is_string() && !tokens.to_string().contains(&issued.secret),
        "{tokens}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn forged_revoked_or_out_of_scope_tokens_are_rejected() {
    let (server, _database) = signed_in_to(Members::shared().await.cluster()).await;
    let url = shared_ensemble_path(&server).await;
    for secret in ["", "mng_", "mng_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA", "x y"] {
        let response = http_client()
            .build()
            .unwrap()
            .get(format!("{}/api/v1/me", server.url))
            .header("authorization", format!("Bearer {secret}"));
        let response = response.send().await.unwrap();
        assert_eq!(
            (response.status().as_u16(), response.headers()["www-authenticate"].to_str().unwrap()),
            (401, "Bearer"),
            "{secret}"
        );
    }
    let viewer = api_client(&server, "viewer", "test/elsewhere").await;
    assert_eq!(viewer.get(&url).await.0, 404);
    assert_eq!(viewer.get("/ensembles").await.1["total"], 0);
    assert_eq!(viewer.get("/audit").await.0, 403);
    let admin = api_client(&server, "admin", "*").await;
    let (_, visible) = viewer.get("/tokens").await;
    assert_eq!(
        visible["items"].as_array().unwrap().len(),
        1,
        "a narrow token sees only itself: {visible}"
    );
    let (_, all) = admin.get("/tokens").await;
    let other_token = all["items"]
        .as_array()
        .unwrap()
        .iter()
        .find(|token| token["id"] != visible["items"][0]["id"])
        .unwrap();
    let revocation =
        send(&viewer, "DELETE", &format!("/tokens/{}", other_token["id"].as_str().unwrap())).await;
    assert_eq!(
        (revocation.0, revocation.1["kind"].as_str()),
        (404, Some("no_such_grant")),
        "a narrow token cannot revoke another"
    );
    assert_eq!(
        admin
            .post("/tokens", &json!({ "name": "more", "role": "admin", "scope": "*", "days": 365 }))
            .await
            .0,
        403,
        "a token cannot create tokens"
    );
    let services = &server.app.services;
    for token in services.access().list_tokens(&actor::admin("admin")).await.unwrap().rows {
        services.access().revoke_token(&actor::admin("admin"), &token.id).await.unwrap();
    }
    assert_eq!(viewer.get("/me").await.1["kind"], "token_refused");
    // Tokens work only for the API, not for pages.
    let browser = http_client().redirect(reqwest::redirect::Policy::none()).build().unwrap();
    assert_eq!(
        browser.get(&server.url).bearer_auth(&admin.secret).send().await.unwrap().status(),
        303
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn expired_token_is_rejected_and_its_stream_closes() {
    let (server, _database) = signed_in_to(offline_cluster()).await;
    let services = &server.app.services;
    let admin = actor::admin("admin");
    let account =
        services.access().list_users(&admin, &Default::default()).await.unwrap().rows.remove(0).id;
    let secret = "mng_for-three-seconds";
    let now = services.clock.now();
    let new_token = NewToken {
        issued_by: None,
        id: uuid::Uuid::now_v7(),
        account: account.0.parse().unwrap(),
        name: "brief".into(),
        secret_hash: Sha256::digest(secret.as_bytes()).into(),
        hint: "mng_fort".into(),
        limit: Binding { role: Role::Viewer, scope: Scope::Everything },
        expires_at: now.plus_ms(3_000),
    };
    let intent = AuditIntent::new(&admin, AuditAction::CreateToken, now);
    services
        .store
        .change_access(&AccessChange::CreateToken(new_token), &intent, now)
        .await
        .unwrap();
    let short_lived = ApiClient::new(&server.url, secret);
    assert_eq!(
        short_lived.get("/me").await.0,
        200,
        "a token works immediately, even if another replica created it"
    );
    let mut stream =
        short_lived.request("GET", "/events/ensembles").send().await.unwrap().bytes_stream();
    let ended = timeout(Duration::from_secs(20), async {
        while stream.next().await.is_some_and(|chunk| chunk.is_ok()) {}
    })
    .await;
    assert!(ended.is_ok(), "the stream ends with its token");
    assert_eq!(short_lived.get("/me").await.0, 401);
    assert_eq!(short_lived.get("/me").await.1["kind"], "token_refused");
}

#[tokio::test(flavor = "multi_thread")]
async fn token_cannot_exceed_account_permissions() {
    let (server, _database) = signed_in_to(Members::shared().await.cluster()).await;
    let url = shared_ensemble_path(&server).await;
    let scope = url.trim_start_matches("/ensembles/").trim_end_matches("/zk").to_owned();
    let mei = signed_in_user(&server, "mei", "operator", &scope).await;
    let request_token = async |role: &str, scope: &str| {
        let form = [("name", "wide"), ("role", role), ("scope", scope), ("days", "1")];
        TestServer::location(&mei.post("/access/tokens", &form).await)
    };
    for (role, wide) in
        [("admin", scope.as_str()), ("operator", "*"), ("viewer", "test"), ("auditor", "*")]
    {
        let refused = request_token(role, wide).await;
        assert!(
            refused.contains("problem=invalid") && refused.contains("scope"),
            "{role} on {wide}: {refused}"
        );
    }
    // A token issued when the account had broader roles is limited to the account's current roles.
    let form = TokenForm {
        name: "wide".into(),
        role: "admin".into(),
        scope: "*".into(),
        days: "1".into(),
        account: mei.id.0.clone(),
    };
    let (_, issued) =
        server.app.services.access().create_token(&actor::admin("admin"), &form).await.unwrap();
    let wide = ApiClient::new(&server.url, &issued.secret);
    assert_eq!(
        (wide.get(&url).await.0, wide.get("/audit").await.0, wide.get("/people").await.0),
        (200, 403, 403)
    );
    assert_eq!(wide.get("/ensembles/test/elsewhere/zk").await.0, 404);
    assert_eq!(wide.get("/ensembles").await.1["total"], 1);
}
