//! An ensemble as it was last observed: its members, quorum, health and findings.

pub mod client;
pub mod diagnostics;
pub mod driver;
pub mod finding;
pub mod gauge;
pub mod health;
pub mod heap;
pub mod log;
pub mod log_page;
pub mod maintenance;
pub mod member;
pub mod operator_problem;
pub mod page;
pub mod past;
pub mod polling;
pub mod quorum;
pub mod release;
pub mod series;
pub mod server_fault;
pub mod status;
pub mod status_link;
pub mod stopped;
pub mod storage;
pub mod timeline;
pub mod votes;
pub mod zxid;
