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
pub mod tenants;
pub mod timeline;
pub mod znodes;

use menagerie_view::{
    ensemble::{client_load::LoadQuery, manifest::ManifestQuery, writes::WritesQuery},
    fleet::{FleetQuery, object_action::ObjectAction},
    original::Original,
};
use std::fmt;

use menagerie_model::{
    EnsembleName, OperationId,
    actions::ActionKind,
    audit::AuditQuery,
    error::AppError,
    operations::{ControlRequest, query::OperationQuery},
    plan::GuardFact,
    self_service::policy::PolicyFact,
};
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
    acknowledge, alert_rules, alerts_with, allow_host, ensemble_alerts, host_form, mute_form,
    mutes, problems, receiver_form, receivers, remove_host, remove_receiver, remove_threshold,
    revoke_status_link, status, status_links, test_receiver, unmute, what_if,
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
pub use ensemble_tabs::{connect, ensemble_audit, ensemble_operations, ensemble_settings};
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
pub use timeline::{diagnosis_file, logs, logs_file, logs_in, timeline, timeline_in};
pub use znodes::{
    bookmark_znode, clear_znode, compare_znodes, copy_znodes, download_znodes, export_znodes,
    find_znodes, import_znodes, undo_znode_change, znode, znode_change, znode_data, znode_usage,
    znodes,
};

/// The maximum length of an upstream error message in a URL.
const MAX_MESSAGE_CHARS: usize = 400;

/// An encoded path with its query. `Display` prepends the base path.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Href(String);

impl Href {
    /// Returns this URL of a rejected form with the values that the form began with.
    #[must_use]
    pub fn with_original(self, original: &Original) -> Self {
        self.with_params(&query::encode_pairs(&[(Original::FIELD, original.as_str().to_owned())]))
    }

    /// Returns this URL with a form error and the reason that the user entered.
    pub fn with_problem(&self, problem: &AppError, reason: &str) -> String {
        let mut pairs =
            vec![("problem", problem.into_str().to_owned()), ("reason", reason.to_owned())];
        match problem {
            AppError::Busy { operation } => pairs.push(("operation", operation.to_string())),
            AppError::SignInRefused { tries_left } => pairs.push(("tries", tries_left.to_string())),
            AppError::SignInThrottled { wait_s } | AppError::RateLimited { wait_s } => {
                pairs.push(("wait", wait_s.to_string()))
            }
            AppError::Invalid { field, error } => pairs.push(("fault", to_json(&(field, error)))),
            AppError::OutsideWindow { until } => pairs.push(("fault", to_json(until))),
            AppError::WrongRequestState { state } => pairs.push(("fault", to_json(state))),
            AppError::ApprovalRefused { refusal } => pairs.push(("fault", to_json(refusal))),
            // The forms for an undo and a restore list no checks.
            AppError::Blocked { fact } => {
                if let GuardFact::Policy(check) = &**fact
                    && matches!(check.fact, PolicyFact::Action { .. } | PolicyFact::Unreadable)
                {
                    pairs.push(("fault", to_json(check)));
                }
            }
            AppError::EnsembleUnreachable { name } | AppError::EnsembleRefuses { name } => {
                pairs.push(("fault", to_json(name)))
            }
            AppError::EnsembleTls { name, error } => pairs.push(("fault", to_json(&(name, error)))),
            AppError::NoZnode { path } => pairs.push(("fault", to_json(path))),
            AppError::ZnodeDenied { path, permission } => {
                pairs.push(("fault", to_json(&(path, permission))))
            }
            AppError::BackupBlocked { blocker } => pairs.push(("fault", to_json(blocker))),
            AppError::MoveBlocked { blocker } => pairs.push(("fault", to_json(blocker))),
            AppError::TenantBlocked { blocker } => pairs.push(("fault", to_json(blocker))),
            AppError::ZnodeBlocked { path, blocker } => {
                pairs.push(("fault", to_json(&(path, blocker))))
            }
            AppError::PlatformRefused { message }
            | AppError::KubernetesRefused { message }
            | AppError::OidcRefused { message } => {
                pairs.push(("said", message.chars().take(MAX_MESSAGE_CHARS).collect()))
            }
            AppError::Internal { request_id } => pairs.push(("request", request_id.clone())),
            _ => {}
        }
        let separator = if self.0.contains('?') { '&' } else { '?' };
        format!("{self}{separator}{}", query::encode_pairs(&pairs))
    }
}

fn to_json(details: &impl serde::Serialize) -> String {
    serde_json::to_string(details).unwrap_or_default()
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

/// Links to the fleet page, filtered and sorted.
pub fn fleet(query: &FleetQuery) -> Href {
    Href(format!("/{}", query::suffix(query)))
}

pub fn ensemble(name: &EnsembleName) -> Href {
    Href(ensemble_path(name, ""))
}

/// Links to an ensemble's clients, filtered or with one workload open.
pub fn clients_with(name: &EnsembleName, query: &LoadQuery) -> Href {
    clients(name).with_params(&query::encode(query))
}

/// Links to the writes of a period.
pub fn writes(name: &EnsembleName, query: &WritesQuery) -> Href {
    Href(format!("{}{}", ensemble_path(name, "/clients/writes"), query::suffix(query)))
}

/// Links to the clients connected to an ensemble.
pub fn clients(name: &EnsembleName) -> Href {
    Href(ensemble_path(name, "/clients"))
}

/// Links to the full manifest of one of an ensemble's objects.
pub fn manifest(name: &EnsembleName, query: &ManifestQuery) -> Href {
    Href(format!("{}{}", ensemble_path(name, "/manifest"), query::suffix(query)))
}

/// Links to the global search.
pub fn search() -> Href {
    Href("/search".into())
}

/// Returns the form target that accepts findings.
pub fn accept_findings() -> Href {
    Href("/findings/accept".into())
}

/// Returns the form target that reopens an accepted finding.
pub fn reopen_finding() -> Href {
    Href("/findings/reopen".into())
}

/// Returns the fleet page's query string, without the `?`. Empty if no field is set.
pub fn fleet_query_string(query: &FleetQuery) -> String {
    query::encode(query)
}

/// Links to the saved views, with a form that saves this query.
pub fn save_view(query: &FleetQuery) -> Href {
    Href(format!("/views{}", query::suffix(query)))
}

/// Returns the form target that saves a fleet view.
pub fn views() -> Href {
    Href("/views".into())
}

/// Returns the form target that removes a saved view.
pub fn remove_view(id: &str) -> Href {
    Href(format!("/views/{}/remove", encode_segment(id)))
}

/// Links to the ZooKeeper objects that belong to no listed ensemble.
pub fn objects() -> Href {
    Href("/objects".into())
}

/// Links to the page for an action on one of those objects.
pub fn object(name: &EnsembleName, action: ObjectAction) -> Href {
    let path = ensemble_path(name, "").replacen("/ensembles", "/objects", 1);
    Href(format!("{path}/{}", action.into_str()))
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

/// Links to the sign-in page, which afterwards redirects to the local path `next`.
pub fn login(next: &str) -> Href {
    let next = if matches!(next, "" | "/") {
        String::new()
    } else {
        format!("?{}", query::encode_pairs(&[("next", next.to_owned())]))
    };
    Href(format!("/login{next}"))
}

/// Links to the step of the sign-in that replaces a password which someone else has set.
pub fn choose_password(name: &str, next: &str) -> Href {
    let params =
        [("step", "password".to_owned()), ("name", name.to_owned()), ("next", next.to_owned())];
    Href(format!("/login?{}", query::encode_pairs(&params)))
}

/// Links to the start of the OIDC sign-in, which afterwards redirects to `next`.
pub fn login_oidc(next: &str) -> Href {
    Href(login(next).0.replacen("/login", "/login/company", 1))
}

/// Links to the sign-in page shown after an OIDC user has signed out of Menagerie.
pub fn login_after_oidc_logout() -> Href {
    Href("/login?left=company".into())
}

/// Returns the URL that also ends the session at the identity provider.
pub fn logout_oidc() -> Href {
    Href("/login/company/leave".into())
}

/// Links to the sign-in page that creates the first administrator.
pub fn login_setup(secret: &str) -> Href {
    Href(format!("/login?{}", query::encode_pairs(&[("first", secret.to_owned())])))
}

/// Returns a one-time sign-in link.
pub fn login_link(secret: &str) -> Href {
    Href(format!("/enter/{}", encode_segment(secret)))
}

/// Links to the sign-in page after a failure. Carries the entered name, but never the password.
pub fn login_retry(next: &str, setup_secret: &str, problem: &AppError, name: &str) -> String {
    let params =
        [("name", name), ("first", setup_secret)].into_iter().filter(|(_, text)| !text.is_empty());
    let params: Vec<_> = params.map(|(key, text)| (key, text.to_owned())).collect();
    let page = login(next).with_problem(problem, "");
    if params.is_empty() { page } else { format!("{page}&{}", query::encode_pairs(&params)) }
}

/// Returns the form target that selects a language.
pub fn language() -> Href {
    Href("/language".into())
}

/// Returns the form target that ends the session.
pub fn logout() -> Href {
    Href("/logout".into())
}

/// Returns the fleet page's event stream.
pub fn fleet_events(query: &FleetQuery) -> Href {
    Href(format!("/events/fleet{}", query::suffix(query)))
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
