//! Menagerie's only Kubernetes client.
//!
//! A [`Cluster`] runs one reflector per kind, connects to members and performs writes. The drivers in [`driver`] turn the cached objects
//! into observed ensembles.
//!
//! This crate must not depend on the store, the ZooKeeper client or the fleet state, and never decides whether an action is allowed.

mod access;
mod before;
mod bundle;
mod changes;
mod chroots;
mod client;
mod client_pod;
mod contexts;
mod custom;
mod differing;
mod door;
mod doubts;
pub mod driver;
mod event_log;
mod feed;
mod flags;
mod gather;
mod left_behind;
mod log;
pub mod manifest;
mod mark;
mod node;
mod owners;
mod permissions;
mod platform;
mod pod;
mod prune;
mod reflect;
mod remains;
mod write;

pub use before::Leaving;
pub use changes::Changed;
pub use client::{Cluster, Clusters};
pub use contexts::of_kubeconfigs;
pub use custom::PUBLIC_DEFAULT;
pub use door::{DoorError, MemberStream, Place, Reached, Tls};
pub use doubts::Doubt;
pub use log::{LogPart, READ_LOG};
pub use permissions::{EVICT, HOLD, POLICY, needs, needs_of_trigger};
pub use platform::NamedPackage;
pub use remains::Unshown;
pub use write::{
    Deleted, EarlierTemplate, Evicted, Hand, Holder, ImagePlace, RestartOrder, SeenImage, SeenOperator, SeenPackage, SeenPodTemplate,
    SeenReplicas, SeenSettings, SeenSize, SeenStop, SeenTrigger, StopOrder, StopPlace, WriteError, lease_of,
};
