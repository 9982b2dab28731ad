//! Policies decide whether a change needs a reason, and the console suggests the last one.

use menagerie_model::self_service::policy::{Policy, ReasonRule};

use super::*;
use crate::support::operations::admin;

#[tokio::test(flavor = "multi_thread")]
async fn reason_is_optional_only_if_a_policy_says_so_and_none_objects() {
    let fixture = Fixture::new("reasons").await;
    let url = format!("{}/znode/create", fixture.ensemble_url);
    let create = async |path: &str| {
        fixture.editor.post(&url, &json!({ "path": fixture.path(path) })).await.0
    };
    let set = async |scope: &str, rule| {
        let policy = Policy { znode_reasons: Some(rule), ..Policy::new(scope.parse().unwrap()) };
        fixture
            .server
            .app
            .services
            .self_service()
            .save_policy(&admin(), policy, None, "")
            .await
            .unwrap();
    };
    assert_eq!(create("/a").await, 422);
    set("test", ReasonRule::Optional).await;
    assert_eq!(create("/a").await, 200);
    set("*", ReasonRule::Required).await;
    assert_eq!(create("/b").await, 422);
}

#[tokio::test(flavor = "multi_thread")]
async fn form_suggests_the_last_reason_of_the_same_user() {
    let fixture = Fixture::new("last-reason").await;
    grant_editor_role(&fixture.server).await;
    let form = fixture.form("create", "").await;
    assert!(!form.contains("CHG-7"), "a token's reason is a program's");
    assert_eq!(fixture.submit("create", &form, &[("name", "a")]).await.0, 303);
    assert!(fixture.form("write", "/a").await.contains("value=\"CHG-7\""));

    let other = signed_in_user(&fixture.server, "mei", "editor", "*").await;
    assert!(
        !other
            .get_text(&format!("{}/znodes/create?path={}", fixture.ensemble_url, fixture.root))
            .await
            .contains("CHG-7")
    );
}
