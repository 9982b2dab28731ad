//! The messages of the web interface, in English and Chinese.
//!
//! [`Messages`] and [`PageMessages`] form a typed catalogue, so a translation is complete when it compiles. The public modules declare the
//! groups of messages, and `en` and `zh` fill them in. Markup contains no text, and messages contain no markup. Text from Kubernetes and
//! ZooKeeper is shown verbatim.
//!
//! This crate also runs in the browser. It must not depend on the UI crates or the server.

pub mod access;
pub mod alerts;
pub mod audit;
pub mod backups;
pub mod clients;
pub mod configure;
pub mod create;
pub mod delete;
mod en;
pub mod ensemble;
pub mod finding;
pub mod fleet;
pub mod health;
pub mod login;
pub mod logs;
pub mod manifest;
pub mod number;
pub mod objects;
pub mod operation;
pub mod operator;
pub mod owner;
pub mod package;
pub mod plan;
pub mod pod_template;
pub mod problem;
pub mod publish;
pub mod replace;
pub mod restart;
pub mod search;
pub mod shell;
pub mod status;
pub mod strip;
pub mod time;
pub mod timeline;
pub mod upgrade;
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
pub struct Words {
    pub what_if: what_if::WhatIfWords,
    pub fleet: fleet::Fleet,
    pub health: health::HealthWords,
    pub search: search::SearchWords,
    pub shell: shell::Shell,
    pub strip: strip::StripWords,
    pub time: time::Time,
    /// `None` in the browser, where a reference would pull all page messages into the first download.
    pages: Option<&'static PageWords>,
}

/// The messages of all pages other than the fleet. [`Messages`] dereferences to them.
pub struct PageWords {
    pub access: access::AccessWords,
    pub alerts: alerts::AlertWords,
    pub status: status::StatusWords,
    pub audit: audit::Audit,
    pub clients: clients::ClientsWords,
    pub configure: configure::Configure,
    pub pod_template: pod_template::PodTemplate,
    pub create: create::Create,
    pub delete: delete::Delete,
    pub ensemble: ensemble::Ensemble,
    pub finding: finding::Findings,
    pub login: login::Login,
    pub manifest: manifest::ManifestWords,
    pub objects: objects::ObjectsWords,
    pub operation: operation::OperationWords,
    pub operator: operator::OperatorWords,
    pub owner: owner::OwnerWords,
    pub package: package::PackageWords,
    pub plan: plan::PlanWords,
    pub problem: problem::Problems,
    pub restart: restart::Restart,
    pub publish: publish::Publish,
    pub replace: replace::Replace,
    /// An ensemble's health in sentences.
    pub verdict: fn(&EnsembleStatus, Timestamp) -> health::Verdict,
    pub upgrade: upgrade::UpgradeWords,
    pub znode_change: znode_change::ZnodeChangeWords,
    pub znode_compare: znode_compare::ZnodeCompareWords,
    pub znode_import: znode_import::ZnodeImportWords,
    pub znode_search: znode_search::ZnodeSearchWords,
    pub znode_usage: znode_usage::ZnodeUsageWords,
    pub backups: backups::BackupsWords,
    pub timeline: timeline::TimelineWords,
    pub logs: logs::LogsWords,
    pub znodes: znodes::Znodes,
}

/// The messages that the browser has downloaded for the document's language. Unused on the server.
pub static DOWNLOADED_PAGES: OnceLock<&'static PageWords> = OnceLock::new();

impl Words {
    /// Returns the catalogue of a language.
    pub const fn of(language: Language) -> &'static Self {
        match language {
            Language::English => &ENGLISH,
            Language::Chinese => &zh::CHINESE,
        }
    }
}

impl std::ops::Deref for Words {
    type Target = PageWords;

    fn deref(&self) -> &PageWords {
        self.pages
            .or_else(|| DOWNLOADED_PAGES.get().copied())
            .unwrap_or_else(|| unreachable!("a page is loaded together with its messages"))
    }
}

#[cfg(test)]
mod tests;
