//! Every sentence that a person reads, as a typed catalogue: a language is complete when it compiles. Markup holds no words, words hold no
//! markup. Kubernetes' and ZooKeeper's own sentences are shown as they came.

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
mod language;
#[cfg(not(feature = "ssr"))]
mod loaded;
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

pub use en::ENGLISH;
pub use language::{COOKIE, Language, language};
#[cfg(not(feature = "ssr"))]
pub use loaded::{are_there_for_pages, load_for_pages};

use crate::model::{EnsembleStatus, Timestamp};

/// One language. Its own fields are all that the fleet and the frame around it may name: a browser has the others only on other pages.
pub struct Words {
    pub what_if: what_if::WhatIfWords,
    pub fleet: fleet::Fleet,
    pub health: health::HealthWords,
    pub search: search::SearchWords,
    pub shell: shell::Shell,
    pub strip: strip::StripWords,
    pub time: time::Time,
    #[cfg(feature = "ssr")]
    pages: &'static PageWords,
}

/// The words of all other pages. They are reached through [`Words`].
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

#[cfg(feature = "ssr")]
impl std::ops::Deref for Words {
    type Target = PageWords;

    fn deref(&self) -> &PageWords {
        self.pages
    }
}

/// The words of the person who reads.
pub fn words() -> &'static Words {
    language().words()
}

/// The server has them all.
#[cfg(feature = "ssr")]
pub const fn are_there_for_pages() -> bool {
    true
}

/// The server has them all.
#[cfg(feature = "ssr")]
pub fn load_for_pages() -> impl Future<Output = bool> {
    std::future::ready(true)
}

#[cfg(test)]
mod tests;
