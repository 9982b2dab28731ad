//! Helpers shared by the two test binaries, `it` and `cluster`.

#![expect(dead_code, reason = "each test binary uses only some helpers")]

pub mod actor;
pub mod alerts;
pub mod api_wire;
pub mod asked;
pub mod authority;
pub mod bucket;
pub mod credentials;
pub mod door;
pub mod ensemble;
pub mod environment;
pub mod events;
pub mod identity;
pub mod installed;
pub mod kazoo;
pub mod keycloak;
pub mod kube;
pub mod kubelet;
pub mod labelled;
pub mod loopback;
pub mod made;
pub mod member_wire;
pub mod members;
pub mod node;
pub mod operations;
pub mod operators;
pub mod packages;
pub mod panel;
pub mod people;
pub mod pooler;
pub mod postgres;
pub mod process;
pub mod provider;
pub mod proxy;
pub mod reader;
pub mod receivers;
pub mod roles;
pub mod sessions;
pub mod shell;
pub mod silent;
pub mod wire;
pub mod writer;
