//! Every message, with its sentences in all languages. Each module of [`crate::languages`] compiles this one for itself.
//!
//! So its files refer to each other through `super`.

mod access;
mod admission;
mod adoption;
mod alert_rules;
mod alerts;
mod audit;
mod backups;
mod bulk;
mod clients;
mod clusters;
mod configure;
mod connect;
mod count;
mod create;
mod data_at_risk;
mod delete;
mod deployment;
mod destinations;
mod direct_change;
mod ensemble;
mod exact_backups;
mod expand_volumes;
mod explanation;
mod finding;
mod fleet;
mod guard;
mod health;
mod lists;
mod login;
mod logs;
mod manifest;
mod member_menu;
mod no_access;
mod node;
mod objects;
mod onboarding;
mod operation;
mod operator;
mod outage;
mod owner;
mod package;
mod package_error;
mod package_update;
mod plan;
mod pod_template;
mod policy;
mod policy_editor;
mod preflight;
mod problem;
mod publish;
mod quorum_bar;
mod receivers;
mod rehearsal;
mod release;
mod remedy;
mod repair;
mod replace;
mod request;
mod restart;
mod roles;
mod scale;
mod search;
mod security;
mod server_fault;
mod shell;
mod status;
mod stop;
mod stored_backups;
mod team;
mod time;
mod timeline;
mod upgrade;
mod verdict;
mod what_if;
mod znode_change;
mod znode_compare;
mod znode_import;
mod znode_search;
mod znode_usage;
mod znodes;

use menagerie_model::Permission;

use crate::{Excerpts, Messages, OverviewMessages, PageMessages, punctuation::Punctuation};

pub static MESSAGES: Messages = Messages {
    what_if: what_if::WHAT_IF,
    fleet: fleet::FLEET,
    health: health::HEALTH,
    search: search::SEARCH,
    shell: shell::SHELL,
    quorum_bar: quorum_bar::QUORUM_BAR,
    time: time::TIME,
    overview: if cfg!(target_arch = "wasm32") { None } else { Some(&OVERVIEW) },
};

pub static OVERVIEW: OverviewMessages = OverviewMessages {
    connect: connect::CONNECT,
    ensemble: ensemble::ENSEMBLE,
    finding: finding::FINDINGS,
    logs: logs::LOGS,
    manifest: manifest::MANIFEST,
    member_menu: member_menu::MEMBER_MENU,
    objects: objects::OBJECTS,
    owner: owner::OWNER,
    package: package::PACKAGE,
    status: status::STATUS,
    timeline: timeline::TIMELINE,
    verdict: verdict::verdict,
    excerpts: Excerpts {
        action_title: plan::PLAN.action_title,
        operation_state: operation::OPERATION.state,
        operation_summary: operation::OPERATION.summary,
        alerts: alerts::ALERTS.title,
        backups: backups::BACKUPS.title,
        clients: clients::CLIENTS.title,
        choose_schedule: backups::BACKUPS.choose_schedule,
        explain_access: access::ACCESS.permissions.open,
    },
    pages: if cfg!(target_arch = "wasm32") { None } else { Some(&PAGES) },
};

pub static PAGES: PageMessages = PageMessages {
    team: team::TEAM,
    clusters: clusters::CLUSTERS,
    access: access::ACCESS,
    destinations: destinations::DESTINATIONS,
    lists: lists::LISTS,
    alert_rules: alert_rules::ALERT_RULES,
    roles: roles::ROLES,
    receivers: receivers::RECEIVERS,
    alerts: alerts::ALERTS,
    audit: audit::AUDIT,
    bulk: bulk::BULK,
    clients: clients::CLIENTS,
    configure: configure::CONFIGURE,
    create: create::CREATE,
    direct_change: direct_change::DIRECT_CHANGE,
    delete: delete::DELETE,
    login: login::LOGIN,
    operation: operation::OPERATION,
    operator: operator::OPERATOR,
    plan: plan::PLAN,
    pod_template: pod_template::POD_TEMPLATE,
    policy: policy::POLICY,
    policy_editor: policy_editor::POLICY_EDITOR,
    onboarding: onboarding::ONBOARDING,
    problem: problem::PROBLEMS,
    publish: publish::PUBLISH,
    replace: replace::REPLACE,
    expand_volumes: expand_volumes::EXPAND_VOLUMES,
    security: security::SECURITY,
    request: request::REQUEST,
    restart: restart::RESTART,
    upgrade: upgrade::UPGRADE,
    znode_change: znode_change::ZNODE_CHANGE,
    znode_compare: znode_compare::ZNODE_COMPARE,
    znode_import: znode_import::ZNODE_IMPORT,
    znode_search: znode_search::ZNODE_SEARCH,
    znode_usage: znode_usage::ZNODE_USAGE,
    backups: backups::BACKUPS,
    exact_backups: exact_backups::EXACT_BACKUPS,
    rehearsal: rehearsal::REHEARSAL,
    stored_backups: stored_backups::STORED_BACKUPS,
    znodes: znodes::ZNODES,
};

const PUNCTUATION: Punctuation =
    Punctuation { space: if SPACE.is_empty() { None } else { Some(SPACE) }, comma: text!(", ", "，"), colon: text!(": ", "：") };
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
        [others @ .., last] if !others.is_empty() => format!("{}{conjunction}{last}", others.join(COMMA)),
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
