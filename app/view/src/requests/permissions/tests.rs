use menagerie_model::{
    EnsembleName, Timestamp,
    actions::intent::Intent,
    requests::{RequestId, StartTime},
    self_service::request_state::RequestState,
};

use super::*;
use crate::requests::permissions::RequestAction::{Approve, Decline, Override, Withdraw};

const INSIDE: [&str; 4] = ["*", "alpha", "alpha/orders", "alpha/orders/zk"];
const OUTSIDE: [&str; 3] = ["beta", "alpha/order", "alpha/orders/zk2"];

fn restart(state: RequestState) -> ChangeRequest {
    let ensemble = EnsembleName::new("alpha", "orders", "zk");
    let subject = Subject::Operation {
        ensemble,
        uid: "1".into(),
        intent: Intent::RESTART,
        warnings: Vec::new(),
    };
    ChangeRequest {
        id: RequestId("1".into()),
        scope: subject.scope(),
        subject,
        state,
        reason: "CHG-1".into(),
        requested_by: "mei".into(),
        requested_at: Timestamp::from_ms(0),
        start: StartTime::Now,
        expires_at: Timestamp::from_ms(1),
        approval: None,
        emergency: None,
        closure: None,
        cause: None,
        operation: None,
        ended_at: None,
    }
}

fn caller(role: Role, scope: &str, is_requester: bool) -> Caller {
    let rights = Rights::new(vec![Binding { role, scope: scope.parse().unwrap() }]);
    Caller { rights, is_requester, is_person: true, shares_control: false }
}

fn permitted(caller: &Caller, state: RequestState) -> Vec<RequestAction> {
    RequestAction::iter().filter(|action| caller.check(*action, &restart(state)).is_ok()).collect()
}

#[test]
fn every_role_scope_and_state_permits_only_its_actions() {
    for (role, is_requester) in Role::ALL.into_iter().flat_map(|role| [(role, false), (role, true)])
    {
        for state in RequestState::iter() {
            let expected: &[RequestAction] = match (role, is_requester, state) {
                (Role::Admin | Role::Approver, false, RequestState::Pending) => &[Approve, Decline],
                (Role::Admin | Role::Approver, false, RequestState::Approved) => {
                    &[Decline, Override]
                }
                (Role::Admin, true, RequestState::Pending) => &[Decline, Withdraw],
                (Role::Admin, true, RequestState::Approved) => &[Decline, Withdraw, Override],
                (Role::Approver, true, RequestState::Pending | RequestState::Approved) => {
                    &[Decline]
                }
                (Role::Operator, true, RequestState::Pending) => &[Withdraw],
                (Role::Operator, true, RequestState::Approved) => &[Withdraw, Override],
                _ => &[],
            };
            let case = format!("{role:?}, requester: {is_requester}, {state:?}");
            for scope in INSIDE {
                assert_eq!(
                    permitted(&caller(role, scope, is_requester), state),
                    expected,
                    "{case}, {scope}"
                );
            }
            for scope in OUTSIDE {
                let errors = RequestAction::iter().map(|action| {
                    caller(role, scope, is_requester).check(action, &restart(state)).unwrap_err()
                });
                assert_eq!(
                    errors.map(|error| error.into_str()).collect::<Vec<_>>(),
                    ["no_request"; 4],
                    "{case}, {scope}"
                );
            }
            assert!(
                permitted(&caller(role, "alpha:/config", is_requester), state).is_empty(),
                "{case}"
            );
        }
    }
}

#[test]
fn approval_needs_second_person() {
    let admin = || caller(Role::Admin, "*", false);
    for (caller, refusal) in [
        (admin(), None),
        (Caller { is_requester: true, ..admin() }, Some(ApprovalRefusal::OwnRequest)),
        (Caller { is_person: false, ..admin() }, Some(ApprovalRefusal::ServiceAccount)),
        (Caller { shares_control: true, ..admin() }, Some(ApprovalRefusal::SharedControl)),
    ] {
        let abilities = caller.abilities(&restart(RequestState::Pending));
        assert_eq!(
            (abilities.refusal, abilities.actions.contains(&Approve)),
            (refusal, refusal.is_none())
        );
    }
}

#[test]
fn token_requests_first_role_only_within_its_scope() {
    let rights = Rights::default()
        .with_limit(Some(Binding { role: Role::Editor, scope: "alpha".parse().unwrap() }));
    assert!(may_request_role(&rights, &"alpha/orders".parse().unwrap()));
    assert!(!may_request_role(&rights, &"beta/orders".parse().unwrap()));
}

#[test]
fn token_requests_roles_only_with_a_highest_role_of_its_account() {
    use Role::{Admin, Auditor, Editor, Operator, Viewer};
    let binding = |role| Binding { role, scope: "alpha".parse().unwrap() };
    for (held, token, scope, expected) in [
        ([Operator, Editor], Operator, "alpha/orders", true),
        ([Operator, Editor], Editor, "alpha/orders", true),
        ([Admin, Editor], Admin, "alpha/orders:/config", true),
        ([Viewer, Auditor], Viewer, "alpha/orders", true),
        ([Operator, Editor], Operator, "*", false),
        ([Operator, Editor], Viewer, "alpha/orders:/config", false),
        ([Operator, Viewer], Viewer, "alpha/orders", false),
        ([Operator, Auditor], Auditor, "alpha/orders", false),
        ([Admin, Operator], Operator, "alpha/orders", false),
    ] {
        let rights = Rights::new(held.map(binding).to_vec()).with_limit(Some(binding(token)));
        assert_eq!(
            may_request_role(&rights, &scope.parse().unwrap()),
            expected,
            "{token:?} of {held:?} in {scope}"
        );
    }
}
