//! Asking members: four letter words, the AdminServer, client sessions; and reading what they log. It asks over streams and addresses that are handed in, and never
//! names `store`, `cluster` or `live`.

pub mod admin_server;
pub mod certificates;
pub mod clients;
pub mod conf;
pub mod config;
pub mod decoded;
pub mod four_letter;
pub mod identity;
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
pub mod znodes;

/// What reading znodes keeps between two pages: sessions, and names of children.
#[derive(Debug, Default)]
pub struct Browsing {
    /// At most one session per ensemble and credentials.
    pub sessions: session::Sessions,
    /// Lists of names.
    pub names: znodes::NamesCache,
}
