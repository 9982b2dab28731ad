//! Talks to ZooKeeper servers: four-letter commands, the AdminServer and client sessions. Also
//! parses their logs and decodes znode data.
//!
//! [`session::Session`] is the entry point for znodes. Callers supply streams and addresses, so
//! this crate depends on neither Kubernetes nor Postgres.

pub mod admin_server;
pub mod canary;
pub mod certificates;
pub mod clients;
pub mod conf;
pub mod config;
pub mod contact;
pub mod decode;
pub mod digest;
pub mod four_letter;
pub mod identity;
pub mod inspection;
pub mod log;
pub mod login;
pub mod mntr;
pub mod name_list;
pub mod reconfig;
pub mod refusal;
mod relay;
pub mod request_limit;
pub mod session;
pub mod srvr;
pub mod tls;
pub mod validity;
pub mod visit;
pub mod znodes;

/// The sessions and child names that requests share.
#[derive(Debug, Default)]
pub struct ZnodeCaches {
    /// At most one session per ensemble and credentials.
    pub sessions: session::Sessions,
    pub names: znodes::NamesCache,
}
