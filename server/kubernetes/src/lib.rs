//! The only Kubernetes client: a reflector per kind and cluster, drivers that read objects, the ways to members, and writes.
//! Never names `store`, `zk` or `live`, and never decides whether something may be done.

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
