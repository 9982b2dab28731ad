//! Domain types and their pure rules, shared by the server and the browser.
//!
//! Modules are grouped by subject, and depend on each other in one direction only. [`error`] and
//! [`form_field`] join the errors and fields that the subjects declare. [`EnsembleStatus`] is what
//! Menagerie knows about an ensemble, a [`plan::Plan`] is what an action would do to it, and an
//! [`Operation`] is a confirmed plan in progress.
//!
//! This crate performs no I/O, reads no clock and depends on no framework. Many of its types are
//! stored as JSON, so their serialized names must not change (`server/tests/golden`).

pub mod access;
pub mod actions;
pub mod addresses;
pub mod alerts;
pub mod audit;
pub mod backups;
pub mod clusters;
pub mod ensemble;
pub mod error;
pub mod form_field;
pub mod kubernetes;
pub mod language;
mod move_blocker;
pub mod moves;
pub mod name;
pub mod opensaola;
pub mod operations;
pub mod plan;
pub mod rehearsal;
pub mod requests;
pub mod self_service;
pub mod tenants;
pub mod timeline;
pub mod timestamp;
pub mod uid;
pub mod znodes;
pub mod zxid;

/// The traits behind `Role::iter()` and `Role::VARIANTS`.
pub use strum::{IntoEnumIterator, VariantArray};

pub use self::{
    access::{Role, Verb},
    ensemble::{
        health::Health,
        maintenance::Maintenance,
        member::{Member, MemberState, MyId},
        quorum::{Quorum, QuorumBar, VoterState},
        server_fault::ServerFault,
        status::EnsembleStatus,
        votes::Votes,
    },
    kubernetes::permission::Permission,
    language::Language,
    name::{ClusterName, EnsembleName, OperationId, kind::EnsembleKind},
    operations::Operation,
    timestamp::Timestamp,
    uid::Uid,
    zxid::Zxid,
};

#[cfg(test)]
mod tests;
