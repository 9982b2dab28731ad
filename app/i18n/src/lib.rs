//! The messages of the web interface, in English and Chinese.
//!
//! [`Messages`] and [`PageMessages`] form a typed catalogue, so a translation is complete when it compiles. The public modules declare the
//! groups of messages, and `en` and `zh` fill them in. Markup contains no text, and messages contain no markup. Text from Kubernetes and
//! ZooKeeper is shown verbatim.
//!
//! An array of two strings is a headline and its explanation, unless its field says otherwise.
//!
//! This crate also runs in the browser. It must not depend on the UI crates or the server.
//!
//! # Invariants
//!
//! - No page mixes languages.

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
mod en;
pub mod ensemble;
pub mod finding;
pub mod fleet;
pub mod health;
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
pub mod quorum_bar;
pub mod receivers;
pub mod replace;
pub mod request;
pub mod restart;
pub mod roles;
pub mod search;
pub mod shell;
pub mod status;
pub mod team;
pub mod time;
pub mod timeline;
pub mod upgrade;
mod verdict;
pub mod what_if;
mod zh;
pub mod znode_change;
pub mod znode_compare;
pub mod znode_import;
pub mod znode_search;
pub mod znode_usage;
pub mod znodes;

use std::sync::OnceLock;

use menagerie_model::{EnsembleStatus, Language, Timestamp};

pub use self::{
    en::{ENGLISH, PAGES as ENGLISH_PAGES},
    zh::PAGES as CHINESE_PAGES,
};

/// The catalogue of one language.
///
/// The fleet page and the shell must use only the direct fields: the browser downloads [`PageMessages`] only for other pages.
pub struct Messages {
    pub team: team::TeamMessages,
    pub clusters: clusters::ClusterMessages,
    pub what_if: what_if::WhatIfMessages,
    pub fleet: fleet::FleetMessages,
    pub health: health::HealthMessages,
    pub search: search::SearchMessages,
    pub shell: shell::ShellMessages,
    pub quorum_bar: quorum_bar::QuorumBarMessages,
    pub time: time::TimeMessages,
    /// `None` in the browser, where a reference would pull all page messages into the first download.
    pages: Option<&'static PageMessages>,
}

/// The messages of all pages other than the fleet. [`Messages`] dereferences to them.
pub struct PageMessages {
    pub access: access::AccessMessages,
    pub destinations: destinations::DestinationMessages,
    pub lists: lists::ListMessages,
    pub alert_rules: alert_rules::RuleMessages,
    pub roles: roles::RoleMessages,
    pub receivers: receivers::ReceiverMessages,
    pub alerts: alerts::AlertMessages,
    pub status: status::StatusMessages,
    pub audit: audit::AuditMessages,
    pub bulk: bulk::BulkMessages,
    pub clients: clients::ClientMessages,
    pub configure: configure::ConfigureMessages,
    pub pod_template: pod_template::PodTemplateMessages,
    pub connect: connect::ConnectMessages,
    pub create: create::CreateMessages,
    pub direct_change: direct_change::DirectChangeMessages,
    pub delete: delete::DeleteMessages,
    pub ensemble: ensemble::EnsembleMessages,
    pub finding: finding::FindingMessages,
    pub login: login::LoginMessages,
    pub manifest: manifest::ManifestMessages,
    pub member_menu: member_menu::MemberMenuMessages,
    pub objects: objects::ObjectMessages,
    pub operation: operation::OperationMessages,
    pub operator: operator::OperatorMessages,
    pub owner: owner::OwnerMessages,
    pub package: package::PackageMessages,
    pub plan: plan::PlanMessages,
    pub policy: policy::PolicyMessages,
    pub policy_editor: policy_editor::PolicyEditorMessages,
    pub onboarding: onboarding::OnboardingMessages,
    pub problem: problem::ProblemMessages,
    pub request: request::RequestMessages,
    pub restart: restart::RestartMessages,
    pub publish: publish::PublishMessages,
    pub replace: replace::ReplaceMessages,
    /// An ensemble's health in sentences.
    pub verdict: fn(&EnsembleStatus, Timestamp) -> health::Verdict,
    pub upgrade: upgrade::UpgradeMessages,
    pub znode_change: znode_change::ZnodeChangeMessages,
    pub znode_compare: znode_compare::ZnodeCompareMessages,
    pub znode_import: znode_import::ZnodeImportMessages,
    pub znode_search: znode_search::ZnodeSearchMessages,
    pub znode_usage: znode_usage::ZnodeUsageMessages,
    pub backups: backups::BackupMessages,
    pub timeline: timeline::TimelineMessages,
    pub logs: logs::LogMessages,
    pub znodes: znodes::ZnodeMessages,
}

/// The messages that the browser has downloaded for the document's language. Unused on the server.
pub static DOWNLOADED_PAGES: OnceLock<&'static PageMessages> = OnceLock::new();

impl Messages {
    /// Returns the catalogue of a language.
    pub const fn for_language(language: Language) -> &'static Self {
        match language {
            Language::English => &ENGLISH,
            Language::Chinese => &zh::CHINESE,
        }
    }
}

impl std::ops::Deref for Messages {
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
