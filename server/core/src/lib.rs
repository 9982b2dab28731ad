//! Types shared by the backend crates.
//!
//! The main ones are [`config::Config`], [`error::Error`], [`context::RequestContext`] for
//! authorisation, and the observed state of ensembles in [`observed`]. This crate must not depend
//! on another backend crate, or on a Kubernetes, ZooKeeper or Postgres client.

pub mod addresses;
pub mod calendar;
pub mod cipher;
pub mod clock;
pub mod config;
pub mod context;
pub mod error;
pub mod import_file;
pub mod observed;
pub mod recreation;
pub mod span;
pub mod text;
pub mod time_zone;
pub mod tls;
pub mod typed_time;
