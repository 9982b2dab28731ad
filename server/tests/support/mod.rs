//! Helpers shared by the two test binaries, `it` and `cluster`.

#![expect(dead_code, reason = "each test binary uses only some helpers")]

pub mod actor;
pub mod alerts;
pub mod api_proxy;
pub mod authority;
pub mod bucket;
pub mod creation;
pub mod credentials;
pub mod ensemble;
pub mod environment;
pub mod events;
pub mod identity;
pub mod installed;
pub mod interruptions;
pub mod java;
pub mod kazoo;
pub mod keycloak;
pub mod kube;
pub mod kube_audit;
pub mod kubelet;
pub mod loopback;
pub mod machines;
pub mod member_proxy;
pub mod members;
pub mod node;
pub mod node_label;
pub mod operations;
pub mod operators;
pub mod packages;
pub mod postgres;
pub mod postgres_proxy;
pub mod process;
pub mod provider;
pub mod reader;
pub mod receivers;
pub mod roles;
pub mod sessions;
pub mod shell;
pub mod sign_in_server;
pub mod stalled_client;
pub mod standalone;
pub mod test_server;
pub mod users;
pub mod volumes;
pub mod writer;
