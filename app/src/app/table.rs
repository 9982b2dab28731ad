//! The route table. It is data because a separate type for each route would make up a tenth of the
//! browser's initial download.

use std::sync::LazyLock;

use menagerie_model::actions::ActionKind;

use crate::pages::Page;

/// Pages that need no sign-in and have no layout.
pub const PUBLIC: &[(&str, Page)] = &[("/login", Page::Login), ("/status", Page::Status)];

/// The path of an ensemble. Those of the pages in its frame are relative to it.
pub const ENSEMBLE: &str = "/ensembles/:cluster/:namespace/:name";

/// Returns the pages inside the frame, including one for each action without parameters. The first
/// match wins.
pub fn in_frame() -> Vec<(&'static str, Page)> {
    static ACTION_PATHS: LazyLock<Vec<String>> = LazyLock::new(|| {
        ActionKind::without_parameters()
            .map(|action| format!("/{}", action.descriptor().segment))
            .collect()
    });
    let actions = ACTION_PATHS.iter().map(|path| (path.as_str(), Page::SimpleActionPlan));
    IN_FRAME.iter().copied().chain(actions).collect()
}

const IN_FRAME: &[(&str, Page)] = &[
    ("", Page::Ensemble),
    ("/restart", Page::Restart),
    ("/scale", Page::Scale),
    ("/delete", Page::Delete),
    ("/replace", Page::Replace),
    ("/upgrade", Page::Upgrade),
    ("/configure", Page::Configure),
    ("/pod-template", Page::PodTemplate),
    ("/expand-volumes", Page::ExpandVolumes),
    ("/security", Page::Security),
    ("/restore", Page::Restore),
    ("/recover", Page::Recover),
    ("/package", Page::PackageUpdate),
    ("/settings", Page::EnsembleSettings),
    ("/sharing", Page::Sharing),
    ("/tenant", Page::TenantSettings),
    ("/manifest", Page::Manifest),
    ("/clients", Page::Clients),
    ("/clients/writes", Page::Writes),
    ("/logs", Page::Logs),
    ("/timeline", Page::Timeline),
    ("/backups", Page::Backups),
    ("/backups/znode", Page::PastZnode),
    ("/move", Page::MoveGuide),
    ("/status-links", Page::StatusLinks),
    ("/znodes", Page::Znodes),
    ("/znodes/compare", Page::ZnodeCompare),
    ("/znodes/import", Page::ZnodeImport),
    ("/znodes/find", Page::ZnodeSearch),
    ("/znodes/usage", Page::ZnodeUsage),
    ("/znodes/:deed", Page::ZnodeChange),
    ("/alerts", Page::EnsembleAlerts),
    ("/changes", Page::Changes),
    ("/operations", Page::Operations),
    ("/audit", Page::EnsembleAudit),
];

/// The other pages inside the layout.
pub const WITH_LAYOUT: &[(&str, Page)] = &[
    ("/", Page::Fleet),
    ("/bulk", Page::Bulk),
    ("/create", Page::Create),
    ("/create/tenant", Page::NewTenant),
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
    ("/problems", Page::Problems),
    // Notifications that users still have link here.
    ("/alerts", Page::Problems),
    ("/alerts/rules", Page::AlertRules),
    ("/alerts/receivers", Page::Receivers),
    ("/teams", Page::Teams),
    ("/teams/home", Page::TeamHome),
    ("/settings", Page::Installation),
    ("/clusters", Page::Clusters),
    ("/addresses", Page::Addresses),
    ("/what-if", Page::WhatIf),
    ("/views", Page::Views),
    ("/search", Page::Search),
    ("/objects", Page::Objects),
    ("/objects/:cluster/:namespace/:name/:deed", Page::Object),
    ("/changes", Page::Changes),
    ("/requests", Page::Requests),
    ("/requests/:id", Page::Request),
    ("/operations", Page::Operations),
    ("/operations/:id", Page::Operation),
    ("/help", Page::Help),
    ("/help/*path", Page::Help),
];
