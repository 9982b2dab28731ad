//! The links of `menagerie_routes` match the pages that the server mounts.
//!
//! Not a unit test of `app`, which would then have to compile every page a second time.

use menagerie_model::{
    EnsembleName, OperationId, Verb,
    actions::ActionKind,
    audit::AuditQuery,
    opensaola::{PackageAction, operator::OperatorAction},
    operations::query::OperationQuery,
    requests::RequestId,
};
use menagerie_routes::*;
use menagerie_view::{
    actions::create::CreateForm,
    fleet::{FleetQuery, object_action::ObjectAction},
    opensaola::operator::check::OperatorForm,
    requests::page::RequestQuery,
    znodes::{
        ZnodeQuery, change::action::ZnodeAction, compare::CompareQuery, search::FindQuery,
        usage::UsageQuery,
    },
};

fn name() -> EnsembleName {
    EnsembleName::new("alpha eu", "orders", "zk-orders")
}

#[test]
fn every_link_matches_a_page_route() {
    let id = OperationId("01".into());
    let pages: Vec<_> = server::http::ui::page_routes().iter().map(|route| route.path()).collect();
    let mut urls = vec![
        fleet(&FleetQuery::default()),
        ensemble(&name()),
        znodes(&name(), &ZnodeQuery::default()),
        znode_change(&name(), ZnodeAction::Write, "/a"),
        find_znodes(&name(), &FindQuery::default()),
        clients(&name()),
        ensemble_alerts(&name(), &Default::default()),
        ensemble_operations(&name(), &Default::default()),
        ensemble_audit(&name(), &Default::default()),
        compare_znodes(&name(), &CompareQuery::default()),
        znode_usage(&name(), &UsageQuery::default()),
        backups(&name()),
        timeline(&name(), &Default::default()),
        logs(&name(), &Default::default()),
        import_znodes(&name()),
        manifest(&name(), &Default::default()),
        ensemble_settings(&name()),
        objects(),
        problems("alpha"),
        from_path("/alerts"),
        alert_rules(&Default::default()),
        receivers(),
        policies(&Default::default()),
        policy(&"alpha/orders".parse().unwrap()),
        edit_policy("alpha/orders"),
        new_team(),
        settings(),
        teams(),
        team_with(&Default::default()),
        clusters(&Default::default()),
        addresses(&Default::default()),
        moves::page(&name(), &Default::default()),
        tenants::new(&Default::default()),
        tenants::settings(&name(), &Default::default()),
        tenants::sharing(&name(), &Default::default()),
        what_if(&Default::default()),
        status_links(&name(), &Default::default()),
        status("secret"),
        save_view(&FleetQuery::default()),
        search(),
        help(),
        help_page("getting-started.md"),
        object(&name(), ObjectAction::Remove),
        packages(),
        publish("alpha eu"),
        package("alpha eu", "zookeeper-1.3.1-1.0.0", PackageAction::Remove),
        package_update(&name()),
        new_operator(&OperatorForm { cluster: "alpha eu".into(), ..Default::default() }),
        operator("alpha eu", "orders", "zk-operator", OperatorAction::Remove),
        restart(&name()),
        scale(&name(), "5"),
        upgrade(&name(), "3.9.7"),
        delete(&name(), true),
        replace(&name(), None),
        configure(&name()),
        pod_template(&name()),
        expand_volumes(&name(), &Default::default()),
        restore(&name(), &Default::default()),
        recover(&name(), &Default::default()),
        past_znode(&name(), &Default::default()),
        writes(&name(), &Default::default()),
        security(&name(), &Default::default()),
        create(&CreateForm::default()),
        operations(&OperationQuery::default()),
        bulk_of(&[name().to_string()]),
        changes(None, &Default::default()),
        changes(Some(&name()), &Default::default()),
        requests(&RequestQuery::default()),
        request(&RequestId("0199c0de".into())),
        operation(&id),
        audit(&AuditQuery::default()),
        users(&Default::default()),
        explain_access(Verb::Scale, "alpha"),
        tokens(),
        own_roles(),
        sessions(),
        oidc(&Default::default()),
        credentials(&Default::default()),
        login(""),
    ];
    urls.extend(ActionKind::without_parameters().map(|kind| action(&name(), kind)));
    for url in &urls {
        let path = url.to_string();
        let path = path.split('?').next().unwrap_or_default();
        assert!(pages.iter().any(|page| matches(page, path)), "{path} is not among {pages:?}");
    }
    assert_eq!(pages.len(), urls.len(), "{pages:?}");
}

fn matches(pattern: &str, path: &str) -> bool {
    let pattern: Vec<_> = pattern.split('/').collect();
    let path: Vec<_> = path.split('/').collect();
    pattern.len() == path.len()
        && pattern
            .iter()
            .zip(&path)
            .all(|(expected, actual)| expected.starts_with('{') || expected == actual)
}
