//! The permissions for policies, and how policies reach plans. No test starts an operation.

use menagerie_core::context::RequestContext;
use menagerie_model::{
    EnsembleName, Role, Verb,
    access::Binding,
    actions::intent::Intent,
    error::AppError,
    plan::{GuardFact, Plan},
    self_service::{
        capacity::{Ceilings, Resource},
        policy::{Policy, PolicyAction, PolicyCheck, PolicyFact, Rule, StoredPolicy, Timing},
    },
};
use menagerie_view::self_service::policy_preview::OverCeiling;

use crate::support::{
    actor,
    operations::admin,
    postgres::TestDatabase,
    postgres_proxy::PostgresProxy,
    test_server::{
        TestServer, config, empty_namespace, shared_ensemble_path, shared_namespace, signed_in_to,
    },
};

fn policy(scope: &str) -> Policy {
    Policy::new(scope.parse().unwrap())
}

fn restart_policy(scope: &str, rule: Rule) -> Policy {
    Policy { rules: [(PolicyAction::Restart, rule)].into(), ..policy(scope) }
}

fn admin_of(scope: &str) -> RequestContext {
    actor::with_roles("ada", vec![Binding { role: Role::Admin, scope: scope.parse().unwrap() }])
}

async fn shared_ensemble(server: &TestServer) -> EnsembleName {
    let path = shared_ensemble_path(server).await;
    EnsembleName::new("test", path.split('/').nth(3).unwrap(), "zk")
}

fn refusal(plan: &Plan) -> Option<&PolicyCheck> {
    plan.guards.iter().find_map(|guard| {
        if let GuardFact::Policy(check) = &guard.fact { Some(&**check) } else { None }
    })
}

#[tokio::test]
async fn team_sees_its_policies_and_changes_only_narrower_ones() {
    let (server, _database) = signed_in_to(empty_namespace()).await;
    let services = &server.app.services;
    for scope in ["*", "tes", "test", "test/orders", "test/orders-eu"] {
        services.self_service().save_policy(&admin(), policy(scope), None, "").await.unwrap();
    }
    let team = admin_of("test/orders");
    services.self_service().save_policy(&team, policy("test/orders/zk"), None, "").await.unwrap();
    let own = policy("test/orders");
    let forbidden = AppError::Forbidden { verb: Verb::Admin };
    assert_eq!(
        services.self_service().delete_policy(&team, &own.scope, None, "").await.unwrap_err().kind,
        forbidden
    );
    assert_eq!(
        services.self_service().preview_policy(&team, own.clone()).await.unwrap_err().kind,
        forbidden
    );
    assert_eq!(
        services.self_service().save_policy(&team, own, None, "").await.unwrap_err().kind,
        forbidden
    );

    let first = services.self_service().list_policies(&team, None, 2).await.unwrap();
    let second =
        services.self_service().list_policies(&team, first.next.as_ref(), 2).await.unwrap();
    let scopes: Vec<String> = first
        .policies
        .iter()
        .chain(&second.policies)
        .map(|stored| stored.policy.scope.to_string())
        .collect();
    assert_eq!(scopes, ["*", "test", "test/orders", "test/orders/zk"]);
    assert_eq!(second.next, None);
    assert_eq!(
        services
            .self_service()
            .get_policy(&team, &"test/orders-eu".parse().unwrap())
            .await
            .unwrap(),
        None
    );
}

#[tokio::test]
async fn stale_revision_is_refused_and_only_changes_are_audited() {
    let (server, database) = signed_in_to(empty_namespace()).await;
    let services = &server.app.services;
    let save = async |rule, expected| {
        services
            .self_service()
            .save_policy(&admin(), restart_policy("test", rule), expected, "")
            .await
    };
    let absent = Some(StoredPolicy::ABSENT);
    let (left, right) = tokio::join!(save(Rule::Forbidden, absent), save(Rule::Forbidden, absent));
    assert_ne!(left.is_ok(), right.is_ok());
    let first = left.or(right).unwrap();
    assert_eq!(save(Rule::Forbidden, None).await.unwrap(), first);

    let second = save(Rule::Free, Some(first.revision)).await.unwrap();
    let delete = async |revision| {
        services
            .self_service()
            .delete_policy(&admin(), &first.policy.scope, Some(revision), "")
            .await
    };
    assert_eq!(delete(first.revision).await.unwrap_err().kind, AppError::Changed);
    delete(second.revision).await.unwrap();
    assert_eq!(delete(second.revision).await.unwrap_err().kind, AppError::NoPolicy);
    save(Rule::Forbidden, absent).await.unwrap();
    assert_eq!(save(Rule::Free, Some(first.revision)).await.unwrap_err().kind, AppError::Changed);

    let audited = "select count(*), count(before_state), count(after_state) from audit_event where \
        action like '%policy' and actor = 'admin'";
    let counts: (i64, i64, i64) = sqlx::query_as(audited).fetch_one(&database.pool).await.unwrap();
    assert_eq!(counts, (4, 2, 3));
}

#[tokio::test]
async fn preview_and_plan_show_all_covering_policies() {
    let (server, _database) = signed_in_to(shared_namespace().await).await;
    let services = &server.app.services;
    let name = shared_ensemble(&server).await;
    let plan = async |intent| services.actions().plan(&admin(), &name, &intent).await.unwrap();
    let free = plan(Intent::RESTART).await;
    assert_eq!(free.policy, None);

    services
        .self_service()
        .save_policy(&admin(), restart_policy("*", Rule::NeedsApproval), None, "")
        .await
        .unwrap();
    let strict = Policy {
        contact: "#platform".into(),
        versions: vec!["2".into()],
        ceilings: Ceilings { ensembles: Some(0), ..Ceilings::default() },
        freezes: vec!["2000-01-01..2999-01-01".parse().unwrap()],
        ..restart_policy(&name.to_string(), Rule::Forbidden)
    };
    let preview = services.self_service().preview_policy(&admin(), strict.clone()).await.unwrap();
    assert_eq!((preview.fields.len(), preview.rules.len(), preview.wider_scopes.len()), (4, 1, 1));
    assert_eq!((preview.ensembles.total, preview.unlisted_versions.total), (1, 1));
    assert_eq!(
        preview.over_ceiling,
        [OverCeiling { resource: Resource::Ensembles, used: 1, limit: 0 }]
    );
    assert_eq!(preview.timing, Timing::NoOpening);
    let to_approve = plan(Intent::RESTART).await;
    assert_eq!(refusal(&to_approve), None);
    assert_ne!(to_approve.fingerprint, free.fingerprint);
    assert!(to_approve.policy.unwrap().needs_approval());

    services
        .self_service()
        .save_policy(&admin(), strict.clone(), Some(preview.revision), "")
        .await
        .unwrap();
    assert!(services.self_service().preview_policy(&admin(), strict).await.unwrap().is_unchanged());
    assert_eq!(refusal(&plan(Intent::RESTART).await).unwrap().contact, "#platform");
    assert_eq!(plan(Intent::Stop).await.policy.unwrap().timing(), Timing::NoOpening);
    assert_eq!(plan(Intent::Start).await.policy.unwrap().timing(), Timing::Open);
}

#[tokio::test]
async fn policies_that_cannot_be_loaded_refuse_changes() {
    let database = TestDatabase::new().await;
    let mut proxy = PostgresProxy::start(&database.url());
    let server = TestServer::start(config(&proxy.url(), vec![shared_namespace().await])).await;
    let services = &server.app.services;
    let name = shared_ensemble(&server).await;
    let plan = async || services.actions().plan(&admin(), &name, &Intent::RESTART).await.unwrap();
    services.self_service().save_policy(&admin(), policy("test"), None, "").await.unwrap();

    sqlx::query(r#"update policy set document = document || '{"newer_rule": true}'"#)
        .execute(&database.pool)
        .await
        .unwrap();
    assert_eq!(refusal(&plan().await).unwrap().fact, PolicyFact::Unreadable);
    assert_eq!(
        services.self_service().list_policies(&admin(), None, 10).await.unwrap().unreadable,
        [policy("test").scope]
    );
    services.self_service().save_policy(&admin(), policy("test"), None, "").await.unwrap();
    assert_eq!(refusal(&plan().await), None);

    proxy.cut().await;
    assert_eq!(plan().await.policy.unwrap().ensure_allowed(), Err(AppError::CannotRecord));
}
