//! One module per page, with its own components in submodules. A page requests its data, subscribes to its event stream and composes
//! components.

mod access;
mod alert_rules;
mod alerts;
mod audit;
mod backups;
mod bulk;
mod clients;
mod clusters;
mod configure;
mod create;
mod credentials;
mod delete;
mod ensemble;
mod expand_volumes;
mod findings;
mod fleet;
mod help;
mod lazy;
mod login;
mod logs;
mod manifest;
mod new_operator;
mod not_found;
mod object;
mod objects;
mod oidc;
mod operation;
mod operations;
mod operator;
mod own_roles;
mod package;
mod package_update;
mod packages;
mod past_znode;
mod pod_template;
mod policies;
mod publish;
mod receivers;
mod recover;
mod replace;
mod request;
mod requests;
mod restart;
mod restore;
mod scale;
mod search;
mod security;
mod sessions;
mod simple_action;
#[cfg(feature = "ssr")]
mod status;
mod status_links;
mod teams;
mod timeline;
mod tokens;
mod upgrade;
mod views;
mod what_if;
mod why;
mod znode_change;
mod znode_compare;
mod znode_edit;
mod znode_import;
mod znode_search;
mod znode_usage;
mod znodes;

pub use lazy::Page;
pub use not_found::NotFound;
// No link leads to the status page and it has no scripts, so the browser never renders it.
#[cfg(not(feature = "ssr"))]
use not_found::NotFound as Status;
#[cfg(feature = "ssr")]
use status::Status;
