//! Domain types and their pure rules, shared by the server and the browser.
//!
//! Modules are grouped by subject. [`EnsembleStatus`] is what Menagerie knows about an ensemble, a [`plan::Plan`] is what an action would
//! do to it, and an [`Operation`] is a confirmed plan in progress.
//!
//! This crate performs no I/O, reads no clock and depends on no framework. Many of its types are stored as JSON, so their serialized
//! names must not change (`server/tests/golden`).

pub mod access;
pub mod action;
pub mod alert;
pub mod audit;
pub mod backup;
pub mod bulk;
pub mod bulk_page;
pub mod capacity;
pub mod cluster_connection;
pub mod direct_change;
pub mod ensemble;
pub mod error;
pub mod fleet;
pub mod form_field;
pub mod kubernetes;
pub mod language;
pub mod live;
pub mod name;
pub mod notice;
pub mod onboarding;
pub mod operation;
pub mod package;
pub mod plan;
pub mod policy;
pub mod policy_form;
pub mod receiver;
pub mod request;
pub mod shared;
pub mod team;
pub mod time_range;
pub mod timestamp;
mod variants;
pub mod znode;

pub use self::{
    access::{
        Role, Verb,
        viewer::{SavedView, Viewer},
    },
    ensemble::{
        health::Health,
        maintenance::Maintenance,
        member::{Member, MemberState, MyId},
        page::EnsemblePage,
        quorum::{Quorum, QuorumBar, VoterState},
        server_fault::ServerFault,
        status::EnsembleStatus,
        votes::Votes,
        zxid::Zxid,
    },
    kubernetes::permission::Permission,
    language::Language,
    name::{ClusterName, EnsembleName, OperationId},
    operation::Operation,
    shared::Shared,
    timestamp::Timestamp,
};
