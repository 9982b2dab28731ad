//! The messages of the web interface, in English and Chinese.
//!
//! [`Messages`], [`OverviewMessages`] and [`PageMessages`] form a typed catalogue, so a translation is complete when it compiles. The public modules declare the
//! groups of messages, and `catalogue` fills them in, for all languages at once. Markup contains no text, and messages contain no markup. Text from Kubernetes and
//! ZooKeeper is shown verbatim.
//!
//! An array of two strings is a headline and its explanation, unless its field says otherwise.
//!
//! This crate also runs in the browser. It must not depend on the UI crates or the server.
//!
//! # Invariants
//!
//! - No page mixes languages, except in quotes: of other programs, of the REST API's reason for an invalid parameter, and of the manual.

pub mod access;
pub mod alert_rules;
pub mod alerts;
pub mod audit;
pub mod backups;
pub mod bulk;
pub mod clients;
pub mod clusters;
pub mod configure;
pub mod connect;
pub mod create;
pub mod delete;
pub mod destinations;
pub mod direct_change;
pub mod ensemble;
pub mod exact_backups;
pub mod expand_volumes;
pub mod explanation;
pub mod finding;
pub mod fleet;
pub mod health;
mod languages;
pub mod lists;
pub mod login;
pub mod logs;
pub mod manifest;
pub mod member_menu;
pub mod number;
pub mod objects;
pub mod onboarding;
pub mod operation;
pub mod operator;
pub mod owner;
pub mod package;
pub mod plan;
pub mod pod_template;
pub mod policy;
pub mod policy_editor;
pub mod problem;
pub mod publish;
pub mod punctuation;
pub mod quorum_bar;
pub mod receivers;
pub mod rehearsal;
pub mod replace;
pub mod request;
pub mod restart;
pub mod roles;
pub mod search;
pub mod security;
pub mod shell;
pub mod status;
pub mod stored_backups;
pub mod team;
pub mod time;
pub mod timeline;
pub mod upgrade;
mod verdict;
pub mod what_if;
pub mod znode_change;
pub mod znode_compare;
pub mod znode_import;
pub mod znode_search;
pub mod znode_usage;
pub mod znodes;

use std::sync::OnceLock;

use menagerie_model::{
    EnsembleStatus, Language, Timestamp,
    actions::ActionKind,
    operations::{OperationRow, OperationState},
};

pub use self::{
    languages::chinese::catalogue::{OVERVIEW as CHINESE_OVERVIEW, PAGES as CHINESE_PAGES},
    languages::english::catalogue::{MESSAGES as ENGLISH, OVERVIEW as ENGLISH_OVERVIEW, PAGES as ENGLISH_PAGES},
};

/// The catalogue of one language.
///
/// The fleet page and the shell must use only the direct fields: the browser downloads the rest only for other pages.
pub struct Messages {
    pub what_if: what_if::WhatIfMessages,
    pub fleet: fleet::FleetMessages,
    pub health: health::HealthMessages,
    pub search: search::SearchMessages,
    pub shell: shell::ShellMessages,
    pub quorum_bar: quorum_bar::QuorumBarMessages,
    pub time: time::TimeMessages,
    /// `None` in the browser, where a reference would pull all page messages into the first download.
    overview: Option<&'static OverviewMessages>,
}

/// The messages of an ensemble's frame and overview, which must use no others. [`Messages`] dereferences to them.
pub struct OverviewMessages {
    pub connect: connect::ConnectMessages,
    pub ensemble: ensemble::EnsembleMessages,
    pub finding: finding::FindingMessages,
    pub logs: logs::LogMessages,
    pub manifest: manifest::ManifestMessages,
    pub member_menu: member_menu::MemberMenuMessages,
    pub objects: objects::ObjectMessages,
    pub owner: owner::OwnerMessages,
    pub package: package::PackageMessages,
    pub status: status::StatusMessages,
    pub timeline: timeline::TimelineMessages,
    /// An ensemble's health in sentences.
    pub verdict: fn(&EnsembleStatus, Timestamp) -> health::Verdict,
    pub excerpts: Excerpts,
    /// `None` in the browser, like [`Messages`]'s reference to these.
    pages: Option<&'static PageMessages>,
}

/// Single messages that the overview shares with large groups of [`PageMessages`].
pub struct Excerpts {
    pub action_title: fn(ActionKind) -> &'static str,
    pub operation_state: fn(OperationState) -> &'static str,
    pub operation_summary: fn(&OperationRow) -> String,
    pub alerts: &'static str,
    pub backups: &'static str,
    pub clients: &'static str,
    pub choose_schedule: &'static str,
    pub explain_access: &'static str,
}

/// The messages of all other pages. [`OverviewMessages`] dereferences to them.
pub struct PageMessages {
    pub team: team::TeamMessages,
    pub clusters: clusters::ClusterMessages,
    pub access: access::AccessMessages,
    pub destinations: destinations::DestinationMessages,
    pub lists: lists::ListMessages,
    pub alert_rules: alert_rules::RuleMessages,
    pub roles: roles::RoleMessages,
    pub receivers: receivers::ReceiverMessages,
    pub alerts: alerts::AlertMessages,
    pub audit: audit::AuditMessages,
    pub bulk: bulk::BulkMessages,
    pub clients: clients::ClientMessages,
    pub configure: configure::ConfigureMessages,
    pub pod_template: pod_template::PodTemplateMessages,
    pub create: create::CreateMessages,
    pub direct_change: direct_change::DirectChangeMessages,
    pub delete: delete::DeleteMessages,
    pub login: login::LoginMessages,
    pub operation: operation::OperationMessages,
    pub operator: operator::OperatorMessages,
    pub plan: plan::PlanMessages,
    pub policy: policy::PolicyMessages,
    pub policy_editor: policy_editor::PolicyEditorMessages,
    pub onboarding: onboarding::OnboardingMessages,
    pub problem: problem::ProblemMessages,
    pub request: request::RequestMessages,
    pub restart: restart::RestartMessages,
    pub publish: publish::PublishMessages,
    pub replace: replace::ReplaceMessages,
    pub expand_volumes: expand_volumes::ExpandVolumesMessages,
    pub security: security::SecurityMessages,
    pub upgrade: upgrade::UpgradeMessages,
    pub znode_change: znode_change::ZnodeChangeMessages,
    pub znode_compare: znode_compare::ZnodeCompareMessages,
    pub znode_import: znode_import::ZnodeImportMessages,
    pub znode_search: znode_search::ZnodeSearchMessages,
    pub znode_usage: znode_usage::ZnodeUsageMessages,
    pub backups: backups::BackupMessages,
    pub exact_backups: exact_backups::ExactBackupMessages,
    pub rehearsal: rehearsal::RehearsalMessages,
    pub stored_backups: stored_backups::StoredBackupMessages,
    pub znodes: znodes::ZnodeMessages,
}

/// The messages that the browser has downloaded for the document's language. Unused on the server.
pub static DOWNLOADED_OVERVIEW: OnceLock<&'static OverviewMessages> = OnceLock::new();
/// Like [`DOWNLOADED_OVERVIEW`], for the other pages.
pub static DOWNLOADED_PAGES: OnceLock<&'static PageMessages> = OnceLock::new();

impl Messages {
    /// Returns the catalogue of a language.
    pub const fn for_language(language: Language) -> &'static Self {
        match language {
            Language::English => &ENGLISH,
            Language::Chinese => &languages::chinese::catalogue::MESSAGES,
        }
    }
}

impl std::ops::Deref for Messages {
    type Target = OverviewMessages;

    fn deref(&self) -> &OverviewMessages {
        self.overview
            .or_else(|| DOWNLOADED_OVERVIEW.get().copied())
            .unwrap_or_else(|| unreachable!("a page is loaded together with its messages"))
    }
}

impl std::ops::Deref for OverviewMessages {
    type Target = PageMessages;

    fn deref(&self) -> &PageMessages {
        self.pages
            .or_else(|| DOWNLOADED_PAGES.get().copied())
            .unwrap_or_else(|| unreachable!("a page is loaded together with its messages"))
    }
}

fn to_strings(items: &[impl ToString]) -> Vec<String> {
    items.iter().map(ToString::to_string).collect()
}

#[cfg(test)]
mod tests;
