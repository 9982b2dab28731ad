//! A password that someone else has set is replaced at the first sign-in.

use menagerie_view::access::account::AccountForm;

use crate::support::{
    kube::offline_cluster,
    test_server::{TestServer, signed_in_to},
};

const OWN_PASSWORD: &str = "a password of her own";

#[tokio::test(flavor = "multi_thread")]
async fn pages_wait_for_a_new_password_and_rest_does_not() {
    let (server, database) = signed_in_to(offline_cluster()).await;
    assert_eq!(
        server.get("/access/tokens").await.status(),
        200,
        "the first administrator keeps the configured password"
    );
    let access = server.app.services.access();
    let admin = access
        .context_for(database.store.find_account("admin").await.unwrap().unwrap().id, None)
        .await
        .unwrap()
        .unwrap();
    let form = AccountForm {
        name: "mei".into(),
        kind: "person".into(),
        role: "viewer".into(),
        scope: "*".into(),
    };
    let issued = access.add_account(&admin, &form).await.unwrap().1.unwrap().secret;
    server.post("/login", &[("name", "mei"), ("password", &issued)]).await;

    let step = TestServer::location(&server.get("/changes").await);
    assert!(
        server.get(&step).await.text().await.unwrap().contains("Choose your own password"),
        "{step}"
    );
    assert!(
        TestServer::location(&server.post("/access/tokens", &[("name", "t")]).await)
            .contains("step=password")
    );
    assert_eq!(server.get("/ui/list_tokens").await.status(), 401);
    assert_eq!(server.get("/api/v1/me").await.status(), 200);

    let change = async |new: &str, repeat: &str| {
        let form =
            [("old", issued.as_str()), ("new", new), ("repeat", repeat), ("next", "/changes")];
        TestServer::location(&server.post("/access/password", &form).await)
    };
    for (new, repeat, error) in
        [(issued.as_str(), issued.as_str(), "Unchanged"), (OWN_PASSWORD, "a slip", "NotRepeated")]
    {
        let location = change(new, repeat).await;
        assert!(
            location.contains("step=password")
                && location.contains(error)
                && !location.contains(&issued),
            "{location}"
        );
    }
    assert_eq!(change(OWN_PASSWORD, OWN_PASSWORD).await, "/changes");
    assert_eq!(server.get("/changes").await.status(), 200);

    server.post("/logout", &[]).await;
    server.post("/login", &[("name", "mei"), ("password", OWN_PASSWORD)]).await;
    assert_eq!(server.get("/changes").await.status(), 200);
}
