//! An ensemble as it was last observed: its members, quorum, health and findings.

pub mod activity;
pub mod agreement;
pub mod client;
pub mod client_problem;
pub mod deployer;
pub mod diagnostics;
pub mod driver;
pub mod explanation;
pub mod finding;
pub mod gauge;
pub mod health;
pub mod heap;
pub mod log;
pub mod maintenance;
pub mod member;
pub mod operator_problem;
pub mod polling;
pub mod quorum;
pub mod release;
pub mod security;
pub mod server_fault;
pub mod status;
pub mod status_link;
pub mod stopped;
pub mod storage;
pub mod votes;
