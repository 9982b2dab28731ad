//! The route table. It is data because a separate type for each route would make up a tenth of the browser's initial download.

use std::sync::LazyLock;

use menagerie_model::action::SimpleAction;

use crate::pages::Page;

/// Pages that need no sign-in and have no layout.
pub const PUBLIC: &[(&str, Page)] = &[("/login", Page::Login), ("/status", Page::Status)];

/// Returns the pages inside the layout, including one for each action without parameters. The first match wins.
pub fn with_layout() -> Vec<(&'static str, Page)> {
    static ACTION_PATHS: LazyLock<Vec<String>> = LazyLock::new(|| {
        SimpleAction::all().map(|action| format!("/ensembles/:cluster/:namespace/:name/{}", action.kind().descriptor().segment)).collect()
    });
    let actions = ACTION_PATHS.iter().map(|path| (path.as_str(), Page::SimpleActionPlan));
    WITH_LAYOUT.iter().copied().chain(actions).collect()
}

const WITH_LAYOUT: &[(&str, Page)] = &[
    ("/", Page::Fleet),
    ("/ensembles/:cluster/:namespace/:name", Page::Ensemble),
    ("/ensembles/:cluster/:namespace/:name/restart", Page::Restart),
    ("/ensembles/:cluster/:namespace/:name/scale", Page::Scale),
    ("/ensembles/:cluster/:namespace/:name/delete", Page::Delete),
    ("/ensembles/:cluster/:namespace/:name/replace", Page::Replace),
    ("/ensembles/:cluster/:namespace/:name/upgrade", Page::Upgrade),
    ("/ensembles/:cluster/:namespace/:name/configure", Page::Configure),
    ("/ensembles/:cluster/:namespace/:name/pod-template", Page::PodTemplate),
    ("/ensembles/:cluster/:namespace/:name/package", Page::PackageUpdate),
    ("/ensembles/:cluster/:namespace/:name/manifest", Page::Manifest),
    ("/ensembles/:cluster/:namespace/:name/clients", Page::Clients),
    ("/ensembles/:cluster/:namespace/:name/logs", Page::Logs),
    ("/ensembles/:cluster/:namespace/:name/timeline", Page::Timeline),
    ("/ensembles/:cluster/:namespace/:name/backups", Page::Backups),
    ("/ensembles/:cluster/:namespace/:name/status-links", Page::StatusLinks),
    ("/ensembles/:cluster/:namespace/:name/znodes", Page::Znodes),
    ("/ensembles/:cluster/:namespace/:name/znodes/compare", Page::ZnodeCompare),
    ("/ensembles/:cluster/:namespace/:name/znodes/import", Page::ZnodeImport),
    ("/ensembles/:cluster/:namespace/:name/znodes/find", Page::ZnodeSearch),
    ("/ensembles/:cluster/:namespace/:name/znodes/usage", Page::ZnodeUsage),
    ("/ensembles/:cluster/:namespace/:name/znodes/:deed", Page::ZnodeChange),
    ("/bulk", Page::Bulk),
    ("/create", Page::Create),
    ("/access", Page::Access),
    ("/access/tokens", Page::Tokens),
    ("/access/company", Page::Oidc),
    ("/access/credentials", Page::Credentials),
    ("/access/sessions", Page::Sessions),
    ("/access/roles", Page::OwnRoles),
    ("/access/why", Page::Why),
    ("/policies", Page::Policies),
    ("/policies/show", Page::PolicyDetails),
    ("/policies/edit", Page::PolicyEditor),
    ("/teams/new", Page::Onboarding),
    ("/audit", Page::Audit),
    ("/packages", Page::Packages),
    ("/packages/:cluster/publish", Page::Publish),
    ("/packages/:cluster/operator", Page::NewOperator),
    ("/packages/:cluster/operators/:namespace/:name/:deed", Page::Operator),
    ("/packages/:cluster/:package/:deed", Page::Package),
    ("/findings", Page::Findings),
    ("/alerts", Page::Alerts),
    ("/alerts/rules", Page::AlertRules),
    ("/alerts/receivers", Page::Receivers),
    ("/teams", Page::Teams),
    ("/teams/home", Page::TeamHome),
    ("/clusters", Page::Clusters),
    ("/what-if", Page::WhatIf),
    ("/views", Page::Views),
    ("/search", Page::Search),
    ("/objects", Page::Objects),
    ("/objects/:cluster/:namespace/:name/:deed", Page::Object),
    ("/requests", Page::Requests),
    ("/requests/:id", Page::Request),
    ("/operations", Page::Operations),
    ("/operations/:id", Page::Operation),
];
