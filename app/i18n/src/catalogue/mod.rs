//! Every message, with its sentences in all languages. Each module of [`crate::languages`] compiles
//! this one for itself.
//!
//! So its files refer to each other through `super`.

mod access;
mod actions;
mod addresses;
mod alerts;
mod audit;
mod backups;
mod clusters;
mod count;
mod ensemble;
mod fleet;
mod lists;
mod moves;
mod opensaola;
mod operations;
mod problem;
mod requests;
mod self_service;
mod shell;
mod tenants;
mod time;
mod timeline;
mod znodes;

use menagerie_model::Permission;

use self::znodes::search::ZNODE_SEARCH;
use crate::{Excerpts, Messages, OverviewMessages, PageMessages, punctuation::Punctuation};

pub static MESSAGES: Messages = Messages {
    what_if: fleet::what_if::WHAT_IF,
    fleet: fleet::FLEET,
    health: ensemble::health::HEALTH,
    search: fleet::search::SEARCH,
    shell: shell::SHELL,
    quorum_bar: ensemble::quorum_bar::QUORUM_BAR,
    time: time::TIME,
    overview: if cfg!(target_arch = "wasm32") { None } else { Some(&OVERVIEW) },
};

pub static OVERVIEW: OverviewMessages = OverviewMessages {
    connect: ensemble::connect::CONNECT,
    ensemble: ensemble::ENSEMBLE,
    finding: ensemble::finding::FINDINGS,
    logs: ensemble::logs::LOGS,
    manifest: ensemble::manifest::MANIFEST,
    member_menu: ensemble::member_menu::MEMBER_MENU,
    objects: fleet::objects::OBJECTS,
    owner: ensemble::owner::OWNER,
    package: opensaola::package::PACKAGE,
    status: ensemble::status::STATUS,
    timeline: timeline::TIMELINE,
    verdict: ensemble::verdict::verdict,
    excerpts: Excerpts {
        action_title: actions::plan::PLAN.action_title,
        operation_state: operations::OPERATION.state,
        operation_summary: operations::OPERATION.summary,
        alerts: alerts::ALERTS.title,
        backups: backups::BACKUPS.title,
        clients: ensemble::clients::CLIENTS.title,
        choose_schedule: backups::BACKUPS.choose_schedule,
        explain_access: access::ACCESS.permissions.open,
    },
    pages: if cfg!(target_arch = "wasm32") { None } else { Some(&PAGES) },
};

pub static PAGES: PageMessages = PageMessages {
    team: self_service::team::TEAM,
    addresses: addresses::ADDRESSES,
    moves: moves::MOVES,
    tenants: tenants::TENANTS,
    clusters: clusters::CLUSTERS,
    access: access::ACCESS,
    destinations: fleet::destinations::DESTINATIONS,
    installation: fleet::installation::INSTALLATION,
    lists: lists::LISTS,
    alert_rules: alerts::rules::ALERT_RULES,
    roles: access::roles::ROLES,
    receivers: alerts::receivers::RECEIVERS,
    alerts: alerts::ALERTS,
    audit: audit::AUDIT,
    bulk: requests::bulk::BULK,
    clients: ensemble::clients::CLIENTS,
    writes: ensemble::writes::WRITES,
    settings: ensemble::settings::SETTINGS,
    configure: actions::configure::CONFIGURE,
    create: actions::create::CREATE,
    direct_change: requests::direct_change::DIRECT_CHANGE,
    delete: actions::delete::DELETE,
    login: access::login::LOGIN,
    operation: operations::OPERATION,
    operator: opensaola::operator::OPERATOR,
    plan: actions::plan::PLAN,
    pod_template: actions::pod_template::POD_TEMPLATE,
    policy: self_service::policy::POLICY,
    policy_editor: self_service::policy_editor::POLICY_EDITOR,
    onboarding: self_service::onboarding::ONBOARDING,
    problem: problem::PROBLEMS,
    publish: opensaola::publish::PUBLISH,
    replace: actions::replace::REPLACE,
    expand_volumes: actions::expand_volumes::EXPAND_VOLUMES,
    security: actions::security::SECURITY,
    request: requests::REQUEST,
    restart: actions::restart::RESTART,
    upgrade: actions::upgrade::UPGRADE,
    znode_change: znodes::change::ZNODE_CHANGE,
    znode_clear: znodes::clear::ZNODE_CLEAR,
    znode_compare: znodes::compare::ZNODE_COMPARE,
    znode_import: znodes::import::ZNODE_IMPORT,
    znode_search: ZNODE_SEARCH,
    znode_usage: znodes::usage::ZNODE_USAGE,
    backups: backups::BACKUPS,
    exact_backups: backups::exact::EXACT_BACKUPS,
    protection: backups::protection::PROTECTION,
    rehearsal: backups::rehearsal::REHEARSAL,
    stored_backups: backups::stored::STORED_BACKUPS,
    znodes: znodes::ZNODES,
};

const PUNCTUATION: Punctuation = Punctuation {
    space: if SPACE.is_empty() { None } else { Some(SPACE) },
    comma: text!(", ", "，"),
    colon: text!(": ", "："),
};
/// Separates the items of a list.
const COMMA: &str = text!(", ", "、");
/// Separates sentences.
const SPACE: &str = text!(" ", "");

/// Joins items for a sentence: `1`, `1 and 2`, `1, 2 and 3`.
pub(crate) fn list(items: &[impl ToString]) -> String {
    list_with(text!(" and ", " 和 "), items)
}

fn list_with(conjunction: &str, items: &[impl ToString]) -> String {
    match crate::to_strings(items).as_slice() {
        [others @ .., last] if !others.is_empty() => {
            format!("{}{conjunction}{last}", others.join(COMMA))
        }
        one_or_none => one_or_none.concat(),
    }
}

/// Lists permissions in the form that `kubectl auth can-i` accepts.
fn permissions(items: &[Permission]) -> String {
    list(items)
}

/// Turns a clause into the start of a sentence.
fn capitalise(clause: &str) -> String {
    let mut chars = clause.chars();
    chars.next().into_iter().flat_map(char::to_uppercase).chain(chars).collect()
}

fn with_note(sentence: String, note: Option<String>) -> String {
    PUNCTUATION.join(&[sentence, note.unwrap_or_default()])
}
