//! Filing and every endpoint of a request × role × scope × policy × state. The model's tests cover the requester's own rights.

use menagerie_model::{
    Role,
    policy::Rule,
    request::RequestState::{self, Approved, Pending},
};
use serde_json::json;

use super::{Team, kind_of};
use crate::support::operations::admin;

/// `under_policy` is the outcome for a caller whom nothing but the policy could stop.
fn expected_decision(action: &str, role: Role, state: RequestState, under_policy: &'static str) -> &'static str {
    match (action, state) {
        ("withdraw", _) => "not_requester",
        _ if !matches!(role, Role::Admin | Role::Approver) => "forbidden",
        ("approve", Pending) => under_policy,
        // These pass authorization, and then lack a reason.
        ("decline", Pending | Approved) | ("override", Approved) => "invalid",
        _ => "wrong_request_state",
    }
}

async fn force_state(team: &Team, id: &str, state: RequestState) {
    let query = "update change_request
        set state = $2, ended_at = case when not $3 then now() end, approver = null, approval = null where id = $1::text::uuid";
    sqlx::query(query).bind(id).bind(state.key()).bind(state.is_open()).execute(&team.database.pool).await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn every_role_scope_policy_and_state_gets_expected_outcome() {
    let team = Team::new().await;
    let (mei, lin) = tokio::join!(team.person("mei", "operator"), team.person("lin", "admin"));
    team.server.app.services.bind_role(&admin(), &lin.id, "editor", "*").await.unwrap();
    let mut callers = Vec::new();
    for role in Role::ALL {
        callers.push((role, true, team.narrowed_token(&lin, role, &team.scope).await));
        callers.push((role, false, team.narrowed_token(&lin, role, "test/elsewhere").await));
    }
    let id = team.file_for_tomorrow(&mei, "zk").await;
    let filing = format!("/ensembles?startAt={}", team.in_days(1));
    let freeze = format!("{}..{}", &team.in_days(-1)[..10], &team.in_days(3)[..10]);
    let policies = [
        (Rule::Free, None, "ok"),
        (Rule::NeedsApproval, None, "ok"),
        (Rule::NeedsApproval, Some(freeze.as_str()), "outside_window"),
        (Rule::Forbidden, None, "blocked"),
    ];

    for (rule, freeze, under_policy) in policies {
        team.set_policy(rule, freeze.as_slice()).await;
        for (role, is_inside, api) in &callers {
            let expected = if *is_inside && matches!(role, Role::Admin | Role::Operator) { under_policy } else { "forbidden" };
            assert_eq!(kind_of(api.post(&filing, &team.creation("new")).await), expected, "{role:?}, inside: {is_inside}, {rule:?}");
        }
        // No policy is read for a request that has ended, so those states run only under the most permissive one.
        for state in RequestState::ALL.into_iter().filter(|state| state.is_open() || rule == Rule::Free) {
            force_state(&team, &id, state).await;
            for (role, is_inside, api) in &callers {
                let case = format!("{role:?}, inside: {is_inside}, {rule:?}, freeze: {freeze:?}, {state:?}");
                let if_visible = |outcome: &'static str| if *is_inside { outcome } else { "no_request" };
                for path in [format!("/requests/{id}"), format!("/requests/{id}/preview")] {
                    assert_eq!(kind_of(api.get(&path).await), if_visible("ok"), "{path}: {case}");
                }
                assert_eq!(api.get("/requests").await.1.to_string().contains(&id), *is_inside, "list: {case}");
                for action in ["approve", "decline", "withdraw", "override"] {
                    let actual = kind_of(api.post(&format!("/requests/{id}/{action}"), &json!({})).await);
                    assert_eq!(actual, if_visible(expected_decision(action, *role, state, under_policy)), "{action}: {case}");
                    if actual == "ok" {
                        force_state(&team, &id, state).await;
                    }
                }
            }
        }
    }
}
