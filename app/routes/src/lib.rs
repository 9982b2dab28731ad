//! Builds every URL of the console from typed IDs. No other crate formats these URLs itself.
//!
//! Most functions return an [`Href`], and a page's form posts to that page's URL. [`FormError`] carries a rejected form's error through the
//! redirect.
//!
//! This crate runs on the server and in the browser. It must not depend on any workspace crate other than the model.

mod access;
mod action;
mod alerts;
mod backups;
mod base;
mod packages;
mod past;
mod place;
mod query;
mod returned;
mod znodes;

use std::fmt;

pub use access::{
    account_change, add_account, bind_again, company, company_again, company_rule, company_rules, confirm_credential, credentials,
    end_session, password, people, remove_credential, revoke, sessions, token_again, tokens, unbind, why,
};
pub use action::action;
pub use alerts::{
    acknowledge, alert_rules, alerts, mute_again, mutes, receivers, remove_threshold, revoke_status_link, status, status_links,
    test_receiver, unmute, what_if,
};
pub use backups::{backup, backups, restore_backup, take_snapshot};
pub use base::{base, below_base, parted, set_base};
use menagerie_model::{
    EnsembleName, MyId, OperationId,
    action::{create::CreateForm, pod_template::PodForm, setting::ConfigureForm},
    audit::AuditQuery,
    error::AppError,
    fleet::{FleetQuery, object_deed::ObjectDeed},
    kubernetes::manifest::ManifestQuery,
    operation::{OperationWish, page::OperationQuery},
    plan::RestartBy,
    znode::ZnodeQuery,
};
pub use packages::{new_operator, operator, operators_after, package, package_update, packages, packages_after, publish};
pub use past::{logs, logs_file, timeline};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
pub use place::{PageKind, page_kind};
pub use query::{clear, read};
pub use returned::Returned;
pub use znodes::{
    bookmark_znode, carry_znodes, compare_znodes, export_znodes, find_znodes, import_znodes, undo_znode_change, znode, znode_change,
    znode_data, znode_usage, znodes,
};

/// The maximum length of an upstream error message in a URL.
const SAID: usize = 400;

/// An encoded path with its query. `Display` prepends the base path.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Address(String);

impl Address {
    /// Returns this URL with a form error and the reason that the user entered.
    pub fn with_problem(&self, problem: &AppError, reason: &str) -> String {
        let mut pairs = vec![("problem", problem.key().to_owned()), ("reason", reason.to_owned())];
        match problem {
            AppError::Busy { operation } => pairs.push(("operation", operation.to_string())),
            AppError::SignInRefused { tries_left } => pairs.push(("tries", tries_left.to_string())),
            AppError::SignInSlowed { wait_s } => pairs.push(("wait", wait_s.to_string())),
            AppError::Invalid { field, fault } => pairs.push(("fault", serde_json::to_string(&(field, fault)).unwrap_or_default())),
            AppError::BackupBlocked { obstacle } => pairs.push(("fault", serde_json::to_string(obstacle).unwrap_or_default())),
            AppError::ZnodeBlocked { path, obstacle } => {
                pairs.push(("fault", serde_json::to_string(&(path, obstacle)).unwrap_or_default()))
            }
            AppError::PlatformRefused { said } | AppError::KubernetesRefused { said } | AppError::CompanyRefused { said } => {
                pairs.push(("said", said.chars().take(SAID).collect()))
            }
            AppError::Internal { request_id } => pairs.push(("request", request_id.clone())),
            _ => {}
        }
        let glue = if self.0.contains('?') { '&' } else { '?' };
        format!("{self}{glue}{}", query::write(&pairs))
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", base(), self.0)
    }
}

/// Wraps a path verbatim: a static asset, or a result of [`strip_base`].
pub fn at(path: &str) -> Address {
    Address(path.to_owned())
}

/// Links to the fleet page, filtered and sorted.
pub fn fleet(query: &FleetQuery) -> Address {
    Address(format!("/{}", query::of(query)))
}

pub fn ensemble(name: &EnsembleName) -> Address {
    Address(below(name, ""))
}

/// Links to the clients connected to an ensemble.
pub fn clients(name: &EnsembleName) -> Address {
    Address(below(name, "/clients"))
}

/// Links to the full manifest of one of an ensemble's objects.
pub fn manifest(name: &EnsembleName, query: &ManifestQuery) -> Address {
    Address(format!("{}{}", below(name, "/manifest"), query::of(query)))
}

/// Links to the restart plan.
pub fn restart(name: &EnsembleName) -> Address {
    Address(below(name, "/restart"))
}

/// Links to the restart plan for the given method.
pub fn restart_by(name: &EnsembleName, by: RestartBy) -> Address {
    let by = if by == RestartBy::Panel { String::new() } else { format!("?by={}", by.key()) };
    Address(format!("{}{by}", below(name, "/restart")))
}

/// Links to the scaling plan, or to the choice of size if `to` is empty.
pub fn scale(name: &EnsembleName, to: &str) -> Address {
    let to = if to.is_empty() { String::new() } else { format!("?{}", query::write(&[("to", to.to_owned())])) };
    Address(format!("{}{to}", below(name, "/scale")))
}

/// The value of the `volumes` parameter that also deletes the volumes.
pub const VOLUMES_TOO: &str = "delete";

/// Links to the deletion plan, with or without the volumes.
pub fn delete(name: &EnsembleName, volumes: bool) -> Address {
    let fate = if volumes { format!("?volumes={VOLUMES_TOO}") } else { String::new() };
    Address(format!("{}{fate}", below(name, "/delete")))
}

/// Links to the repair plan.
pub fn repair(name: &EnsembleName) -> Address {
    Address(below(name, "/repair"))
}

/// Links to the plan for replacing a lost member, or to the choice of member.
pub fn replace(name: &EnsembleName, member: Option<MyId>) -> Address {
    let member = member.map_or(String::new(), |member| format!("?member={member}"));
    Address(format!("{}{member}", below(name, "/replace")))
}

/// Links to the stop plan.
pub fn stop(name: &EnsembleName) -> Address {
    Address(below(name, "/stop"))
}

/// Links to the start plan.
pub fn start(name: &EnsembleName) -> Address {
    Address(below(name, "/start"))
}

/// Links to the upgrade plan, or to the choice of version if `version` is empty.
pub fn upgrade(name: &EnsembleName, version: &str) -> Address {
    let version = if version.is_empty() { String::new() } else { format!("?{}", query::write(&[("version", version.to_owned())])) };
    Address(format!("{}{version}", below(name, "/upgrade")))
}

/// Links to the settings form.
pub fn configure(name: &EnsembleName) -> Address {
    Address(below(name, "/configure"))
}

/// Links to the prefilled settings form. Empty fields are included, because they reset a setting to its default.
pub fn configure_as(name: &EnsembleName, form: &ConfigureForm) -> Address {
    Address(format!("{}{}", below(name, "/configure"), query::whole(&form.pairs())))
}

/// Links to the pod template form.
pub fn pod_template(name: &EnsembleName) -> Address {
    Address(below(name, "/pod-template"))
}

/// Links to the prefilled pod template form. Empty fields are included, because they remove the value.
pub fn pod_template_as(name: &EnsembleName, form: &PodForm) -> Address {
    Address(format!("{}{}", below(name, "/pod-template"), query::whole(&form.pairs())))
}

/// Links to the form for a new ensemble, or to its review.
pub fn create(form: &CreateForm) -> Address {
    // Include empty fields, because omitted ones would get their defaults.
    let typed = if *form == CreateForm::default() { String::new() } else { query::whole(form) };
    Address(format!("/create{typed}"))
}

/// Links to the global search.
pub fn search() -> Address {
    Address("/search".into())
}

/// Links to the findings of the whole fleet.
pub fn findings() -> Address {
    Address("/findings".into())
}

/// Returns the form target that accepts findings.
pub fn accept_findings() -> Address {
    Address("/findings/accept".into())
}

/// Returns the form target that reopens an accepted finding.
pub fn reopen_finding() -> Address {
    Address("/findings/reopen".into())
}

/// Returns the fleet page's query string, without the `?`. Empty if no field is set.
pub fn query_of(query: &FleetQuery) -> String {
    query::filled(query)
}

/// Links to the saved views, with a form that saves this query.
pub fn save_view(query: &FleetQuery) -> Address {
    Address(format!("/views{}", query::of(query)))
}

/// Returns the form target that saves a fleet view.
pub fn views() -> Address {
    Address("/views".into())
}

/// Returns the form target that removes a saved view.
pub fn remove_view(id: &str) -> Address {
    Address(format!("/views/{}/remove", part(id)))
}

/// Links to the ZooKeeper objects that belong to no listed ensemble.
pub fn objects() -> Address {
    Address("/objects".into())
}

/// Links to the page for an action on one of those objects.
pub fn object(name: &EnsembleName, deed: ObjectDeed) -> Address {
    let at = below(name, "").replacen("/ensembles", "/objects", 1);
    Address(format!("{at}/{}", deed.key()))
}

pub fn operations(query: &OperationQuery) -> Address {
    Address(format!("/operations{}", query::of(query)))
}

pub fn operation(id: &OperationId) -> Address {
    Address(format!("/operations/{}", part(&id.0)))
}

/// Returns the form target for a control request to a running operation.
pub fn wish(id: &OperationId, wish: OperationWish) -> Address {
    Address(format!("{}/{}", operation(id).0, wish.key()))
}

pub fn audit(query: &AuditQuery) -> Address {
    Address(format!("/audit{}", query::of(query)))
}

/// Links to the audit log export. `kind` is `csv` or `jsonl`.
pub fn audit_export(query: &AuditQuery, kind: &str) -> Address {
    Address(format!("/api/v1/audit/export.{kind}{}", query::of(query)))
}

/// Returns the REST endpoint for an action on an ensemble.
pub fn api_action(name: &EnsembleName, action: &str) -> Address {
    Address(format!("/api/v1{}", below(name, &format!("/{action}"))))
}

/// Returns the REST endpoint that creates an ensemble.
pub fn api_ensembles() -> Address {
    Address("/api/v1/ensembles".into())
}

/// Links to the sign-in page, which afterwards redirects to the local path `next`.
pub fn login(next: &str) -> Address {
    let next = if matches!(next, "" | "/") { String::new() } else { format!("?{}", query::write(&[("next", next.to_owned())])) };
    Address(format!("/login{next}"))
}

/// Links to the start of the OIDC sign-in, which afterwards redirects to `next`.
pub fn login_company(next: &str) -> Address {
    Address(login(next).0.replacen("/login", "/login/company", 1))
}

/// Links to the sign-in page shown after an OIDC user has signed out of Menagerie.
pub fn login_left() -> Address {
    Address("/login?left=company".into())
}

/// Returns the URL that also ends the session at the identity provider.
pub fn leave_company() -> Address {
    Address("/login/company/leave".into())
}

/// Links to the sign-in page that creates the first administrator.
pub fn login_first(secret: &str) -> Address {
    Address(format!("/login?{}", query::write(&[("first", secret.to_owned())])))
}

/// Returns a one-time sign-in link.
pub fn enter(secret: &str) -> Address {
    Address(format!("/enter/{}", part(secret)))
}

/// Links to the sign-in page after a failure. Carries the entered name, but never the password.
pub fn login_again(next: &str, first: &str, problem: &AppError, name: &str) -> String {
    let typed = [("name", name), ("first", first)].into_iter().filter(|(_, text)| !text.is_empty());
    let typed: Vec<_> = typed.map(|(key, text)| (key, text.to_owned())).collect();
    let page = login(next).with_problem(problem, "");
    if typed.is_empty() { page } else { format!("{page}&{}", query::write(&typed)) }
}

/// Returns the form target that selects a language.
pub fn language() -> Address {
    Address("/language".into())
}

/// Returns the form target that ends the session.
pub fn logout() -> Address {
    Address("/logout".into())
}

/// Returns the fleet page's event stream.
pub fn fleet_events(query: &FleetQuery) -> Address {
    Address(format!("/events/fleet{}", query::of(query)))
}

/// Returns the event stream of the page frame, for pages without their own.
pub fn panel_events() -> Address {
    Address("/events/panel".into())
}

/// Returns the operation list's event stream.
pub fn operations_events(query: &OperationQuery) -> Address {
    Address(format!("/events{}", operations(query).0))
}

/// Returns the ensemble page's event stream.
pub fn ensemble_events(name: &EnsembleName) -> Address {
    Address(format!("/events{}", below(name, "")))
}

/// Returns the znode page's event stream.
pub fn znode_events(name: &EnsembleName, query: &ZnodeQuery) -> Address {
    let EnsembleName { cluster, namespace, name } = name;
    Address(format!("/events/znodes/{}/{}/{}{}", part(cluster), part(namespace), part(name), query::of(query)))
}

/// Returns the operation page's event stream.
pub fn operation_events(id: &OperationId) -> Address {
    Address(format!("/events{}", operation(id).0))
}

fn below(name: &EnsembleName, page: &str) -> String {
    format!("/ensembles/{}/{}/{}{page}", part(&name.cluster), part(&name.namespace), part(&name.name))
}

/// Everything but letters, digits and what RFC 3986 leaves unreserved.
const RESERVED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');

fn part(text: &str) -> String {
    utf8_percent_encode(text, RESERVED).to_string()
}

#[cfg(test)]
mod tests;
