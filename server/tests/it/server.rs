//! Tests of the server as a whole.

mod admin_commands;
mod base;
mod command;
mod configuration;
mod environments;
mod forms;
mod help;
mod language;
mod least_privilege;
mod local;
mod log;
mod page_routes;
mod postgres;
mod schema;
mod static_assets;
mod unreadable_rows;
mod upgrade;
