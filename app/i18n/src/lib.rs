//! The messages of the web interface, in English and Chinese.
//!
//! [`Messages`], [`OverviewMessages`] and [`PageMessages`] form a typed catalogue, so a translation
//! is complete when it compiles. The public modules declare the groups of messages, and `catalogue`
//! fills them in, for all languages at once. Markup contains no text, and messages contain no
//! markup. Text from Kubernetes and ZooKeeper is shown verbatim.
//!
//! This crate also runs in the browser. It must not depend on the UI crates or the server.
//!
//! # Invariants
//!
//! - No page mixes languages, except in quotes: of other programs, of the REST API's reason for an
//!   invalid parameter, and of the manual.

pub mod access;
mod actions;
pub mod addresses;
pub mod alerts;
pub mod audit;
pub mod backups;
pub mod clusters;
pub mod ensemble;
pub mod fleet;
mod languages;
pub mod lists;
pub mod moves;
pub mod number;
mod opensaola;
pub mod operations;
pub mod problem;
pub mod punctuation;
pub mod requests;
pub mod self_service;
pub mod shell;
pub mod tenants;
pub mod time;
pub mod timeline;
pub mod znodes;

use std::sync::OnceLock;

use menagerie_model::{
    EnsembleStatus, Language, Timestamp,
    actions::ActionKind,
    operations::{OperationRow, OperationState},
};

use self::znodes::search::ZnodeSearchMessages;

pub use self::{
    languages::chinese::catalogue::{OVERVIEW as CHINESE_OVERVIEW, PAGES as CHINESE_PAGES},
    languages::english::catalogue::{
        MESSAGES as ENGLISH, OVERVIEW as ENGLISH_OVERVIEW, PAGES as ENGLISH_PAGES,
    },
};

/// The catalogue of one language.
///
/// The fleet page and the shell must use only the direct fields: the browser downloads the rest
/// only for other pages.
pub struct Messages {
    pub what_if: fleet::what_if::WhatIfMessages,
    pub fleet: fleet::FleetMessages,
    pub health: ensemble::health::HealthMessages,
    pub search: fleet::search::SearchMessages,
    pub shell: shell::ShellMessages,
    pub quorum_bar: ensemble::quorum_bar::QuorumBarMessages,
    pub time: time::TimeMessages,
    /// `None` in the browser, where a reference would pull all page messages into the first
    /// download.
    overview: Option<&'static OverviewMessages>,
}

/// The messages of an ensemble's frame and overview, which must use no others. [`Messages`]
/// dereferences to them.
pub struct OverviewMessages {
    pub connect: ensemble::connect::ConnectMessages,
    pub ensemble: ensemble::EnsembleMessages,
    pub finding: ensemble::finding::FindingMessages,
    pub logs: ensemble::logs::LogMessages,
    pub manifest: ensemble::manifest::ManifestMessages,
    pub member_menu: ensemble::member_menu::MemberMenuMessages,
    pub objects: fleet::objects::ObjectMessages,
    pub owner: ensemble::owner::OwnerMessages,
    pub package: opensaola::package::PackageMessages,
    pub status: ensemble::status::StatusMessages,
    pub timeline: timeline::TimelineMessages,
    /// An ensemble's health in sentences.
    pub verdict: fn(&EnsembleStatus, Timestamp) -> ensemble::health::Verdict,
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
    pub team: self_service::team::TeamMessages,
    pub addresses: addresses::AddressMessages,
    pub moves: moves::MoveMessages,
    pub tenants: tenants::TenantMessages,
    pub clusters: clusters::ClusterMessages,
    pub access: access::AccessMessages,
    pub destinations: fleet::destinations::DestinationMessages,
    pub installation: fleet::installation::InstallationMessages,
    pub lists: lists::ListMessages,
    pub alert_rules: alerts::rules::RuleMessages,
    pub roles: access::roles::RoleMessages,
    pub receivers: alerts::receivers::ReceiverMessages,
    pub alerts: alerts::AlertMessages,
    pub audit: audit::AuditMessages,
    pub bulk: requests::bulk::BulkMessages,
    pub clients: ensemble::clients::ClientMessages,
    pub writes: ensemble::writes::WriteMessages,
    pub settings: ensemble::settings::SettingsMessages,
    pub configure: actions::configure::ConfigureMessages,
    pub pod_template: actions::pod_template::PodTemplateMessages,
    pub create: actions::create::CreateMessages,
    pub direct_change: requests::direct_change::DirectChangeMessages,
    pub delete: actions::delete::DeleteMessages,
    pub login: access::login::LoginMessages,
    pub operation: operations::OperationMessages,
    pub operator: opensaola::operator::OperatorMessages,
    pub plan: actions::plan::PlanMessages,
    pub policy: self_service::policy::PolicyMessages,
    pub policy_editor: self_service::policy_editor::PolicyEditorMessages,
    pub onboarding: self_service::onboarding::OnboardingMessages,
    pub problem: problem::ProblemMessages,
    pub request: requests::RequestMessages,
    pub restart: actions::restart::RestartMessages,
    pub publish: opensaola::publish::PublishMessages,
    pub replace: actions::replace::ReplaceMessages,
    pub expand_volumes: actions::expand_volumes::ExpandVolumesMessages,
    pub security: actions::security::SecurityMessages,
    pub upgrade: actions::upgrade::UpgradeMessages,
    pub znode_change: znodes::change::ZnodeChangeMessages,
    pub znode_clear: znodes::clear::ZnodeClearMessages,
    pub znode_compare: znodes::compare::ZnodeCompareMessages,
    pub znode_import: znodes::import::ZnodeImportMessages,
    pub znode_search: ZnodeSearchMessages,
    pub znode_usage: znodes::usage::ZnodeUsageMessages,
    pub backups: backups::BackupMessages,
    pub exact_backups: backups::exact::ExactBackupMessages,
    pub protection: backups::protection::ProtectionMessages,
    pub rehearsal: backups::rehearsal::RehearsalMessages,
    pub stored_backups: backups::stored::StoredBackupMessages,
    pub znodes: znodes::ZnodeMessages,
}

/// A headline and its explanation.
#[derive(Clone, Copy)]
pub struct Explained<T = &'static str> {
    pub title: T,
    pub detail: T,
}

impl Explained<String> {
    /// Returns both parts as one text.
    pub fn join(&self, separator: &str) -> String {
        format!("{}{separator}{}", self.title, self.detail)
    }
}

impl From<Explained> for Explained<String> {
    fn from(text: Explained) -> Self {
        Self { title: text.title.into(), detail: text.detail.into() }
    }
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
