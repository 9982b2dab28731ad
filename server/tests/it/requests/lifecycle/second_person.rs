//! An administrator can sign in as an account that they created, and change its password.

use menagerie_core::context::RequestContext;
use menagerie_model::{access::AccountId, requests::RequestId};
use menagerie_view::{access::account::AccountForm, requests::permissions::RequestAction};

use super::Team;
use crate::support::{operations::admin, test_server::PASSWORD};

/// Creates an administrator, and changes its password as that account.
async fn create_and_take_over(team: &Team, creator: &RequestContext, name: &str) -> RequestContext {
    let services = &team.server.app.services;
    let form = AccountForm {
        name: name.into(),
        kind: "person".into(),
        role: "admin".into(),
        scope: "*".into(),
    };
    let (id, password) = services.access().add_account(creator, &form).await.unwrap();
    let cx = services.access().context_for(id.0.parse().unwrap(), None).await.unwrap().unwrap();
    services
        .access()
        .change_password(&cx, password.unwrap().secret.into(), PASSWORD.into())
        .await
        .unwrap();
    cx
}

#[tokio::test(flavor = "multi_thread")]
async fn account_approves_for_its_creator_only_as_last_resort() {
    let team = Team::new().await;
    let services = &team.server.app.services;
    let mei = team.person("mei", "admin").await;
    let earlier = create_and_take_over(&team, &mei.cx, "earlier").await;
    let id = RequestId(team.file_for_tomorrow(&mei, "zk").await);
    let later = create_and_take_over(&team, &earlier, "later").await;
    let approve = async |cx: &RequestContext| {
        services
            .requests()
            .decide_request(cx, &id, RequestAction::Approve, "", None)
            .await
            .map_err(|error| error.kind.into_str())
    };
    assert_eq!(
        approve(&earlier).await,
        Err("approval_refused"),
        "an independent administrator could approve"
    );

    let independent = team.database.store.find_account("admin").await.unwrap().unwrap().id;
    services
        .access()
        .set_disabled(&admin(), &AccountId(independent.to_string()), true)
        .await
        .unwrap();
    assert_eq!(
        approve(&later).await,
        Err("approval_refused"),
        "its password was issued after the filing"
    );
    assert_eq!(approve(&earlier).await, Ok(()));
}

#[tokio::test(flavor = "multi_thread")]
async fn account_approves_for_ci_of_its_creator_unless_created_after_the_filing() {
    let team = Team::new().await;
    let services = &team.server.app.services;
    let mei = team.person("mei", "admin").await;
    let ci = team.member(&mei.cx, "ci", "service", "operator").await;
    let earlier = create_and_take_over(&team, &mei.cx, "earlier").await;
    let id = RequestId(team.file_for_tomorrow(&ci, "zk").await);
    let later = create_and_take_over(&team, &mei.cx, "later").await;
    for (name, cx, expected) in [
        ("mei", &mei.cx, Err("approval_refused")),
        ("later", &later, Err("approval_refused")),
        ("earlier", &earlier, Ok(())),
    ] {
        let approved =
            services.requests().decide_request(cx, &id, RequestAction::Approve, "", None).await;
        assert_eq!(approved.map_err(|error| error.kind.into_str()), expected, "{name}");
    }
}
