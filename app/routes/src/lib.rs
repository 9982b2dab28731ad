//! Every address of the panel as a function of typed ids. Nothing else writes an address as text.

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

/// Of what others said, so much is carried in an address.
const SAID: usize = 400;

/// A path with its query, encoded. Shown, it begins with the base.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Address(String);

impl Address {
    /// The same page with what went wrong, and what was typed.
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

/// A path as it stands: a file of the page, or an address that [`below_base`] gave.
pub fn at(path: &str) -> Address {
    Address(path.to_owned())
}

/// The fleet, filtered and sorted.
pub fn fleet(query: &FleetQuery) -> Address {
    Address(format!("/{}", query::of(query)))
}

/// One ensemble.
pub fn ensemble(name: &EnsembleName) -> Address {
    Address(below(name, ""))
}

/// Who is connected to an ensemble.
pub fn clients(name: &EnsembleName) -> Address {
    Address(below(name, "/clients"))
}

/// One of an ensemble's objects, whole.
pub fn manifest(name: &EnsembleName, query: &ManifestQuery) -> Address {
    Address(format!("{}{}", below(name, "/manifest"), query::of(query)))
}

/// The plan of a restart, and where its form goes.
pub fn restart(name: &EnsembleName) -> Address {
    Address(below(name, "/restart"))
}

/// The same by somebody else than this panel.
pub fn restart_by(name: &EnsembleName, by: RestartBy) -> Address {
    let by = if by == RestartBy::Panel { String::new() } else { format!("?by={}", by.key()) };
    Address(format!("{}{by}", below(name, "/restart")))
}

/// The plan of a change of size, and where its form goes; without a number, the page that asks for one.
pub fn scale(name: &EnsembleName, to: &str) -> Address {
    let to = if to.is_empty() { String::new() } else { format!("?{}", query::write(&[("to", to.to_owned())])) };
    Address(format!("{}{to}", below(name, "/scale")))
}

/// In an address and in a form: the volumes go, too.
pub const VOLUMES_TOO: &str = "delete";

/// The plan of a deletion, with the volumes or without, and where its form goes.
pub fn delete(name: &EnsembleName, volumes: bool) -> Address {
    let fate = if volumes { format!("?volumes={VOLUMES_TOO}") } else { String::new() };
    Address(format!("{}{fate}", below(name, "/delete")))
}

/// The plan of a repair, and where its form goes.
pub fn repair(name: &EnsembleName) -> Address {
    Address(below(name, "/repair"))
}

/// The plan of replacing a lost member, and where its form goes; without one, the page that asks which.
pub fn replace(name: &EnsembleName, member: Option<MyId>) -> Address {
    let member = member.map_or(String::new(), |member| format!("?member={member}"));
    Address(format!("{}{member}", below(name, "/replace")))
}

/// The plan of a stop, and where its form goes.
pub fn stop(name: &EnsembleName) -> Address {
    Address(below(name, "/stop"))
}

/// The plan of a start, and where its form goes.
pub fn start(name: &EnsembleName) -> Address {
    Address(below(name, "/start"))
}

/// The plan of a change of version, and where its form goes; without a version, the page that asks for one.
pub fn upgrade(name: &EnsembleName, version: &str) -> Address {
    let version = if version.is_empty() { String::new() } else { format!("?{}", query::write(&[("version", version.to_owned())])) };
    Address(format!("{}{version}", below(name, "/upgrade")))
}

/// The settings, and where their form goes.
pub fn configure(name: &EnsembleName) -> Address {
    Address(below(name, "/configure"))
}

/// The same with what was typed. An emptied field is not the same as one that was never there: it means the default.
pub fn configure_as(name: &EnsembleName, form: &ConfigureForm) -> Address {
    Address(format!("{}{}", below(name, "/configure"), query::whole(&form.pairs())))
}

/// The pod template, and where its form goes.
pub fn pod_template(name: &EnsembleName) -> Address {
    Address(below(name, "/pod-template"))
}

/// The same with what was typed. An emptied field is not the same as one that was never there: what stood in it goes.
pub fn pod_template_as(name: &EnsembleName, form: &PodForm) -> Address {
    Address(format!("{}{}", below(name, "/pod-template"), query::whole(&form.pairs())))
}

/// The create form, and its review.
pub fn create(form: &CreateForm) -> Address {
    // An emptied field is not the same as one that was never there: those have values to begin with.
    let typed = if *form == CreateForm::default() { String::new() } else { query::whole(form) };
    Address(format!("/create{typed}"))
}

/// The search over everything.
pub fn search() -> Address {
    Address("/search".into())
}

/// Findings over the fleet.
pub fn findings() -> Address {
    Address("/findings".into())
}

/// Where findings are accepted.
pub fn accept_findings() -> Address {
    Address("/findings/accept".into())
}

/// Where one counts again.
pub fn reopen_finding() -> Address {
    Address("/findings/reopen".into())
}

/// What an address says of the fleet after its `?`; empty where it says nothing.
pub fn query_of(query: &FleetQuery) -> String {
    query::filled(query)
}

/// The saved views, and the form that saves this one.
pub fn save_view(query: &FleetQuery) -> Address {
    Address(format!("/views{}", query::of(query)))
}

/// Where a view of the fleet is saved.
pub fn views() -> Address {
    Address("/views".into())
}

/// Where a saved view is removed.
pub fn remove_view(id: &str) -> Address {
    Address(format!("/views/{}/remove", part(id)))
}

/// Objects of ZooKeeper that belong to no ensemble which is shown.
pub fn objects() -> Address {
    Address("/objects".into())
}

/// The page that asks for a change of one, and where its form goes.
pub fn object(name: &EnsembleName, deed: ObjectDeed) -> Address {
    let at = below(name, "").replacen("/ensembles", "/objects", 1);
    Address(format!("{at}/{}", deed.key()))
}

/// Operations.
pub fn operations(query: &OperationQuery) -> Address {
    Address(format!("/operations{}", query::of(query)))
}

/// One operation.
pub fn operation(id: &OperationId) -> Address {
    Address(format!("/operations/{}", part(&id.0)))
}

/// Where a wish for a running operation is sent.
pub fn wish(id: &OperationId, wish: OperationWish) -> Address {
    Address(format!("{}/{}", operation(id).0, wish.key()))
}

/// The audit.
pub fn audit(query: &AuditQuery) -> Address {
    Address(format!("/audit{}", query::of(query)))
}

/// The audit as a file of that kind, `csv` or `jsonl`.
pub fn audit_export(query: &AuditQuery, kind: &str) -> Address {
    Address(format!("/api/v1/audit/export.{kind}{}", query::of(query)))
}

/// Where a program asks for an action on an ensemble.
pub fn api_action(name: &EnsembleName, action: &str) -> Address {
    Address(format!("/api/v1{}", below(name, &format!("/{action}"))))
}

/// Where a program asks for a new ensemble.
pub fn api_ensembles() -> Address {
    Address("/api/v1/ensembles".into())
}

/// The sign-in page; afterwards it leads to `next`, a path of this panel.
pub fn login(next: &str) -> Address {
    let next = if matches!(next, "" | "/") { String::new() } else { format!("?{}", query::write(&[("next", next.to_owned())])) };
    Address(format!("/login{next}"))
}

/// Where the company's sign-in begins, and where it leads at its end.
pub fn login_company(next: &str) -> Address {
    Address(login(next).0.replacen("/login", "/login/company", 1))
}

/// The sign-in page after a session that came from there has ended here.
pub fn login_left() -> Address {
    Address("/login?left=company".into())
}

/// Where that session ends there, too.
pub fn leave_company() -> Address {
    Address("/login/company/leave".into())
}

/// The sign-in page where the first administrator is made.
pub fn login_first(secret: &str) -> Address {
    Address(format!("/login?{}", query::write(&[("first", secret.to_owned())])))
}

/// Where a secret signs in, once.
pub fn enter(secret: &str) -> Address {
    Address(format!("/enter/{}", part(secret)))
}

/// The sign-in page after a refusal, with the name that was typed; never with the password.
pub fn login_again(next: &str, first: &str, problem: &AppError, name: &str) -> String {
    let typed = [("name", name), ("first", first)].into_iter().filter(|(_, text)| !text.is_empty());
    let typed: Vec<_> = typed.map(|(key, text)| (key, text.to_owned())).collect();
    let page = login(next).with_problem(problem, "");
    if typed.is_empty() { page } else { format!("{page}&{}", query::write(&typed)) }
}

/// Where a language is chosen.
pub fn language() -> Address {
    Address("/language".into())
}

/// Where a session is ended.
pub fn logout() -> Address {
    Address("/logout".into())
}

/// The stream of the fleet page.
pub fn fleet_events(query: &FleetQuery) -> Address {
    Address(format!("/events/fleet{}", query::of(query)))
}

/// The stream of what surrounds every page, for a page that has none of its own.
pub fn panel_events() -> Address {
    Address("/events/panel".into())
}

/// The stream of the list of operations.
pub fn operations_events(query: &OperationQuery) -> Address {
    Address(format!("/events{}", operations(query).0))
}

/// The stream of an ensemble's page.
pub fn ensemble_events(name: &EnsembleName) -> Address {
    Address(format!("/events{}", below(name, "")))
}

/// The stream of a znode's page.
pub fn znode_events(name: &EnsembleName, query: &ZnodeQuery) -> Address {
    let EnsembleName { cluster, namespace, name } = name;
    Address(format!("/events/znodes/{}/{}/{}{}", part(cluster), part(namespace), part(name), query::of(query)))
}

/// The stream of an operation's page.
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
