//! The installation's mail server, for accounts and for console receivers.

use menagerie_core::context::RequestContext;
use menagerie_view::access::{account::AccountForm, email::EmailForm, temporary::RoleForm};
use serde_json::{Value, json};

use crate::support::{
    kube::offline_cluster,
    operations::{admin, wait_until},
    postgres::TestDatabase,
    process::free_address,
    receivers::{SECRET, Tool},
    test_server::{TestServer, config},
    users::{api_client, status_and_json},
};

struct Fixture {
    server: TestServer,
    database: TestDatabase,
    mailpit: Tool,
}

impl Fixture {
    async fn start() -> Self {
        let smtp = free_address();
        let (mailpit, database) = tokio::join!(Tool::mailpit(smtp), TestDatabase::new());
        let mut config = config(&database.url(), vec![offline_cluster()]);
        let mail = json!({
            "url": format!("smtp://menagerie@{smtp}?tls=opportunistic"),
            "password": SECRET.replace(' ', "-"),
            "from": "menagerie@example.com",
            "allowed_domains": ["example.com"],
        });
        config.mail = Some(serde_json::from_value(mail).unwrap());
        let server = TestServer::start(config).await;
        server.sign_in().await;
        Self { server, database, mailpit }
    }

    async fn user(&self, name: &str, role: &str, scope: &str) -> RequestContext {
        let access = self.server.app.services.access();
        let form = AccountForm {
            name: name.into(),
            kind: "person".into(),
            role: role.into(),
            scope: scope.into(),
        };
        let (id, _) = access.add_account(&admin(), &form).await.unwrap();
        access.context_for(id.0.parse().unwrap(), None).await.unwrap().unwrap()
    }

    async fn type_address(&self, cx: &RequestContext, wanted: bool, language: &str) {
        let form = EmailForm {
            address: format!("{}@example.com", cx.actor),
            wanted,
            language: language.into(),
        };
        self.server.app.services.access().save_own_email(cx, &form).await.unwrap();
    }

    /// Gives an account the claims of an OIDC sign-in.
    async fn set_claims(&self, cx: &RequestContext, claims: Value) {
        let insert = "insert into identity (issuer, subject, account, groups, claims, seen_at) \
            values ('https://login.example', $1, $2, '{}', $3, now())";
        sqlx::query(insert)
            .bind(&cx.actor)
            .bind(cx.account())
            .bind(claims)
            .execute(&self.database.pool)
            .await
            .unwrap();
    }

    /// Waits for this many messages, and returns the recipients and the label in the subject of
    /// each.
    async fn await_mails(&self, count: usize) -> Vec<String> {
        let messages = async || {
            self.mailpit.get("/api/v1/messages").await["messages"].as_array().unwrap().clone()
        };
        wait_until("the mail has arrived", 30, async || messages().await.len() >= count).await;
        let describe = |message: &Value| {
            let to: Vec<&str> = message["To"]
                .as_array()
                .unwrap()
                .iter()
                .map(|to| to["Address"].as_str().unwrap())
                .collect();
            format!(
                "{} {}",
                to.join(" "),
                message["Subject"].as_str().unwrap().split_inclusive(']').next().unwrap()
            )
        };
        let mut mails: Vec<String> = messages().await.iter().map(describe).collect();
        mails.sort();
        mails
    }
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Mailpit: `make test-external`"]
async fn request_reaches_its_approvers_and_the_decision_its_requester() {
    let fixture = Fixture::start().await;
    let services = &fixture.server.app.services;
    let mei = fixture.user("mei", "viewer", "test/shop").await;
    fixture.type_address(&mei, true, "").await;
    for (name, scope, wanted, language) in [
        ("lin", "test/shop", true, "zh-Hans"),
        ("ann", "*", false, ""),
        ("bo", "test/other", true, ""),
    ] {
        fixture.type_address(&fixture.user(name, "admin", scope).await, wanted, language).await;
    }
    for (name, claims) in [
        ("sso", json!({ "email": "sso@example.com" })),
        ("unverified", json!({ "email": "unverified@example.com", "email_verified": false })),
        ("guest", json!({ "email": "guest@other.example" })),
    ] {
        fixture.set_claims(&fixture.user(name, "admin", "test").await, claims).await;
    }
    let subscribed = "select exists (select from subscription where receiver = '(accounts)')";
    wait_until("accounts are subscribed", 30, async || {
        sqlx::query_scalar(subscribed).fetch_one(&fixture.database.pool).await.unwrap()
    })
    .await;

    let role = RoleForm { role: "editor".into(), scope: "test/shop".into(), duration: "2h".into() };
    let id = services.requests().request_role(&mei, &role, "INC-7").await.unwrap();
    assert_eq!(
        fixture.await_mails(2).await,
        ["lin@example.com [待审批]", "sso@example.com [Approval needed]"]
    );

    let admin = api_client(&fixture.server, "admin", "*").await;
    assert_eq!(
        admin
            .post(&format!("/requests/{id}/decline"), &json!({ "reason": "Ask again tomorrow." }))
            .await
            .0,
        200
    );
    assert_eq!(fixture.await_mails(3).await[1], "mei@example.com [Declined]");
    let text = fixture.mailpit.get("/api/v1/message/latest").await["Text"].to_string();
    assert!(
        text.contains("Ask again tomorrow.") && text.contains(&format!("/requests/{id}")),
        "{text}"
    );
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Mailpit: `make test-external`"]
async fn only_allowed_domains_can_be_entered() {
    let fixture = Fixture::start().await;
    let operator = api_client(&fixture.server, "operator", "test/shop").await;
    let save = async |to: &[&str]| {
        let body = json!({ "scope": "test/shop", "kind": "email", "topics": ["alerts"], "to": to });
        status_and_json(
            operator.request("PUT", "/alert-receivers/shop").json(&body).send().await.unwrap(),
        )
        .await
    };
    let (status, problem) = save(&["shop@example.com", "me@other.example"]).await;
    assert_eq!((status, &problem["field"]), (422, &json!("to")), "{problem}");
    assert_eq!(
        save(&["Shop <shop@Example.com>"]).await.1["settings"]["to"],
        json!(["shop@example.com"])
    );
    assert_eq!(
        operator.post("/alert-receivers/shop/test", &json!({})).await.1["failure"],
        Value::Null
    );
    assert!(fixture.await_mails(1).await[0].starts_with("shop@example.com "));

    assert_eq!(operator.get("/me/email").await.0, 403);
    let refused = TestServer::location(
        &fixture
            .server
            .post("/access/email", &[("address", "me@other.example"), ("wanted", "yes")])
            .await,
    );
    let page = fixture.server.get(&refused).await.text().await.unwrap();
    assert!(
        page.contains("Mail to other.example") && page.contains("value=\"me@other.example\""),
        "{page}"
    );
}
