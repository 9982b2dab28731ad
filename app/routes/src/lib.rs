//! Builds every URL of the console from typed IDs. No other crate formats these URLs itself.
//!
//! Most functions return an [`Href`], and a page's form posts to that page's URL. [`FormError`]
//! carries a rejected form's error through the redirect.
//!
//! This crate runs on the server and in the browser. It must not depend on any workspace crate
//! other than the model.

mod access;
mod actions;
pub mod addresses;
pub mod alerts;
pub mod backups;
pub mod base;
pub mod clusters;
mod ensemble_tabs;
mod fleet;
mod form_error;
pub mod help;
mod list;
pub mod moves;
pub mod opensaola;
pub mod page_kind;
mod places;
mod query;
pub mod requests;
mod runbook;
mod search_results;
mod self_service;
mod sign_in;
pub mod tenants;
pub mod timeline;
pub mod znodes;

use std::fmt;

use menagerie_model::{
    EnsembleName, OperationId,
    actions::ActionKind,
    audit::AuditQuery,
    operations::{ControlRequest, query::OperationQuery},
};
use menagerie_view::original::Original;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

pub use access::{
    account_change, add_account, bind_form, confirm_credential, credentials, email_form,
    end_session, explain_access, oidc, oidc_rule, oidc_rule_form, oidc_rules, own_roles, password,
    password_changed, remove_credential, revoke, role_request_form, save_email, sessions,
    token_form, tokens, unbind, users,
};
pub use actions::{
    DELETE_VOLUMES, action, api_action, configure, configure_with, create, delete, delete_choice,
    expand_volumes, plan, pod_template, pod_template_with, replace, restart, restart_by,
    restart_member, scale, scale_with_observers, security, stop, upgrade,
};
pub use addresses::{addresses, allow_address, disallow_address, remove_address};
pub use alerts::{
    acceptance_form, acknowledge, alert_rules, alerts_with, allow_host, ensemble_alerts, host_form,
    mute_form, mutes, problems, receiver_form, receivers, remove_host, remove_receiver,
    remove_threshold, revoke_status_link, status, status_links, test_receiver, unmute, what_if,
};
pub use backups::{
    RestoreQuery, assign_earlier_backups, backup, backup_mode, backup_schedule, backups,
    backups_with, backups_with_rehearsal, bring_back, choose_restore, delete_earlier_backups,
    delete_uploaded_backup, exact_backup, past_export, past_znode, preview_restore, recover,
    rehearsal_schedule, rehearse, restore, restore_backup, restore_form, scan_backup_store,
    take_snapshot, upload_backup,
};
pub use base::{base, set_base, split_base, strip_base};
pub use clusters::{cluster_manifest, clusters, remove_cluster};
pub use ensemble_tabs::{
    clients, clients_with, connect, ensemble_audit, ensemble_operations, ensemble_settings,
    manifest, writes,
};
pub use fleet::{
    accept_findings, fleet, fleet_events, fleet_query_string, object, objects, remove_view,
    reopen_finding, save_view, search, views,
};
pub use form_error::FormError;
pub use help::{help, help_file, help_page};
pub use list::ListQuery;
pub use opensaola::{
    new_operator, operator, operators_after, package, package_update, packages, packages_after,
    publish,
};
pub use page_kind::{PageKind, page_kind};
pub use places::{
    Area, EnsembleTab, configured_versions, ensemble_page, follows_ensemble, is_in_section,
    settings, settings_section, setup_step,
};
pub use query::{clear_field, parse_query};
pub use requests::{
    SubmitForm, bulk, bulk_of, changes, control_bulk, decide_request, request, requests,
};
pub use runbook::Runbook;
pub use search_results::search_result;
pub use self_service::policies::{delete_policy, edit_policy, new_team, policies, policy};
pub use self_service::teams::{team, team_with, teams, teams_csv, teams_with};
pub use sign_in::{
    choose_password, language, login, login_after_oidc_logout, login_link, login_oidc, login_retry,
    login_setup, logout, logout_oidc,
};
pub use timeline::{diagnosis_file, logs, logs_file, logs_in, timeline, timeline_in};
pub use znodes::{
    bookmark_znode, clear_znode, compare_znodes, copy_znodes, download_znodes, export_znodes,
    find_znodes, import_znodes, undo_znode_change, znode, znode_change, znode_data, znode_usage,
    znodes,
};

/// An encoded path with its query. `Display` prepends the base path.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Href(String);

impl Href {
    /// Returns this URL of a rejected form with the values that the form began with.
    #[must_use]
    pub fn with_original(self, original: &Original) -> Self {
        self.with_params(&query::encode_pairs(&[(Original::FIELD, original.as_str().to_owned())]))
    }
}

impl fmt::Display for Href {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", base(), self.0)
    }
}

/// Wraps a path verbatim: a static asset, or a result of [`strip_base`].
pub fn from_path(path: &str) -> Href {
    Href(path.to_owned())
}

pub fn ensemble(name: &EnsembleName) -> Href {
    Href(ensemble_path(name, ""))
}

pub fn operations(query: &OperationQuery) -> Href {
    Href(format!("/operations{}", query::suffix(query)))
}

pub fn operation(id: &OperationId) -> Href {
    Href(format!("/operations/{}", encode_segment(&id.0)))
}

/// Returns the form target for a control request to a running operation.
pub fn control_operation(id: &OperationId, request: ControlRequest) -> Href {
    Href(format!("{}/{}", operation(id).0, request.into_str()))
}

pub fn audit(query: &AuditQuery) -> Href {
    Href(format!("/audit{}", query::suffix(query)))
}

/// Links to the audit log export. `kind` is `csv` or `jsonl`.
pub fn audit_export(query: &AuditQuery, kind: &str) -> Href {
    Href(format!("/api/v1/audit/export.{kind}{}", query::suffix(query)))
}

/// Returns the REST endpoint that creates an ensemble.
pub fn api_ensembles() -> Href {
    Href("/api/v1/ensembles".into())
}

/// Returns the event stream of the page frame, for pages without their own.
pub fn server_events() -> Href {
    Href("/events/panel".into())
}

/// Returns the operation list's event stream.
pub fn operations_events(query: &OperationQuery) -> Href {
    Href(format!("/events{}", operations(query).0))
}

/// Returns the ensemble page's event stream.
pub fn ensemble_events(name: &EnsembleName) -> Href {
    Href(format!("/events{}", ensemble_path(name, "")))
}

/// Returns the operation page's event stream.
pub fn operation_events(id: &OperationId) -> Href {
    Href(format!("/events{}", operation(id).0))
}

fn ensemble_path(name: &EnsembleName, page: &str) -> String {
    format!(
        "/ensembles/{}/{}/{}{page}",
        encode_segment(&name.cluster),
        encode_segment(&name.namespace),
        encode_segment(&name.name)
    )
}

fn action_path(name: &EnsembleName, action: ActionKind) -> String {
    ensemble_path(name, &format!("/{}", action.descriptor().segment))
}

/// Everything but letters, digits and what RFC 3986 leaves unreserved.
const RESERVED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');

fn encode_segment(text: &str) -> String {
    utf8_percent_encode(text, RESERVED).to_string()
}

#[cfg(test)]
mod tests;
