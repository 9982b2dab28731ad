//! Menagerie's only Kubernetes client.
//!
//! A [`Cluster`] runs one reflector per kind, connects to members and performs writes. The drivers
//! in [`driver`] turn the cached objects into observed ensembles.
//!
//! This crate must not depend on the store, the ZooKeeper client or the fleet state, and never
//! decides whether an action is allowed.

pub mod adoption;
mod bundle;
mod candidates;
mod changes;
mod chroots;
mod claims;
mod client;
mod client_pod;
pub mod clusters;
mod connect;
mod custom;
mod deployed_settings;
mod deployer;
pub mod driver;
mod endpoint_slice;
mod event_log;
mod exec;
mod flags;
mod gather;
mod image_config;
mod index;
mod leftovers;
mod log;
pub mod manifest;
mod mark;
mod merge_patch;
mod metrics;
mod namespace;
mod node;
mod opensaola;
mod orphans;
mod owned;
mod owners;
mod permissions;
mod pod;
mod preflight;
mod prune;
mod recreated;
mod reflect;
mod security;
mod selectors;
mod template_diff;
mod tenant_secret;
mod watcher;
mod write;

pub use bundle::config_map::initial_settings;
pub use bundle::restore::{LoadResult, StagedFiles};
pub use candidates::Candidate;
pub use changes::Changed;
pub use client::Cluster;
pub use clusters::Clusters;
pub use clusters::contexts::clusters_from_kubeconfigs;
pub use connect::{ConnectError, MemberEndpoint, MemberRoute, MemberStream, PodPort, Tls};
pub use custom::DEFAULT_PASSWORD;
pub use deployed_settings::LiveDeployment;
pub use driver::stateful_set::patch::StopCommand;
pub use exec::{Container, DirectoryEntry};
pub use log::{LogRequest, READ_LOG};
pub use metrics::{MANAGE_SERVICE_MONITORS, metrics_switch};
pub use opensaola::PackageStatus;
pub use orphans::HiddenStatefulSet;
pub use permissions::{
    EVICT, MANAGE_LEASE, MANAGE_NETWORK_POLICY, required_permissions, restart_permissions,
};
pub use preflight::{PodsChange, PreflightRequest};
pub use security::{LiveSecurity, MANAGE_CERTIFICATES};
pub use tenant_secret::TenantSecret;
pub use write::{
    DeleteOutcome, EarlierTemplate, EvictOutcome, Expansion, FullStatefulSet, LeaseHolder,
    LeaseState, LiveImage, LiveLogin, LiveOperator, LivePackage, LivePodTemplate, LiveReplicas,
    LiveSettings, LiveSize, LiveStopState, LiveTrigger, PatchTarget, RestartRequest, Rotation,
    WriteError, lease_name,
};
