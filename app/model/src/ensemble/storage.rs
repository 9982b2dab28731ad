//! Where a member stores its data, and whether the data outlives the pod.

use serde::{Deserialize, Serialize};

/// The storage behind a directory that a server writes to.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum StorageLocation {
    /// A PersistentVolumeClaim. If it is being deleted, it disappears as soon as no pod uses it.
    Claim { claim: String, deleting: bool },
    /// A persistent volume without a claim, which every pod of the member can reach.
    #[serde(rename = "outside")]
    External,
    /// A directory on the node, which a pod on another node can't reach.
    Node,
    /// Storage that is deleted with the pod.
    Pod,
    /// Neither the member nor its image reveals the location.
    #[default]
    Unknown,
}

impl StorageLocation {
    /// Returns whether the data survives a pod replacement, or `None` if unknown.
    pub const fn is_durable(&self) -> Option<bool> {
        match self {
            StorageLocation::Claim { deleting, .. } => Some(!*deleting),
            StorageLocation::External => Some(true),
            StorageLocation::Node | StorageLocation::Pod => Some(false),
            StorageLocation::Unknown => None,
        }
    }
}

/// The locations of a member's data.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Storage {
    /// The snapshots (`dataDir`).
    pub data: StorageLocation,
    /// The transaction log (`dataLogDir`). Without it, everything since the last snapshot is lost.
    pub log: StorageLocation,
    /// The member's claims other than the data claim.
    #[serde(rename = "beside")]
    pub other_claims: Vec<String>,
}

impl Storage {
    /// Returns whether both snapshots and log survive a pod replacement, or `None` if unknown.
    pub const fn is_durable(&self) -> Option<bool> {
        match (self.data.is_durable(), self.log.is_durable()) {
            (Some(false), _) | (_, Some(false)) => Some(false),
            (Some(true), Some(true)) => Some(true),
            _ => None,
        }
    }

    /// Returns the less durable location. Volatile ranks below unknown.
    pub fn least_durable(&self) -> &StorageLocation {
        let rank = |location: &StorageLocation| match location.is_durable() {
            Some(false) => 0,
            None => 1,
            Some(true) => 2,
        };
        if rank(&self.log) < rank(&self.data) { &self.log } else { &self.data }
    }

    /// Returns the data and log claims that aren't being deleted.
    pub fn active_claims(&self) -> impl Iterator<Item = &String> {
        self.claims(false)
    }

    /// Returns the data and log claims that are being deleted.
    pub fn deleting_claims(&self) -> impl Iterator<Item = &String> {
        self.claims(true)
    }

    fn claims(&self, is_deleting: bool) -> impl Iterator<Item = &String> {
        [&self.data, &self.log].into_iter().filter_map(move |location| match location {
            StorageLocation::Claim { claim, deleting } if *deleting == is_deleting => Some(claim),
            _ => None,
        })
    }
}

/// Parses the ordinal from a claim name of the form `<template>-<statefulset>-<ordinal>`.
pub fn claim_ordinal(claim: &str) -> Option<u16> {
    claim.rsplit_once('-').and_then(|(_, ordinal)| ordinal.parse().ok())
}

/// The way in which an action terminates pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Termination {
    /// One at a time, each after the previous member has fully synced.
    #[serde(rename = "in_turn")]
    Rolling,
    /// One at a time, each as soon as the previous pod is Ready, which says nothing about its data.
    #[serde(rename = "unwatched")]
    RollingOnReady,
    /// All at once, to be started again later.
    Stop,
    /// All at once and permanently, retaining the volumes.
    Delete,
    /// Like `Delete`, for an ensemble whose object declares ephemeral storage.
    DeleteEphemeral,
    /// The members above the target size, with their volumes.
    Shrink,
}

/// Storage whose data a replacement pod won't find, or might not find.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum VolatileStorage {
    InPods,
    /// In directories on the nodes.
    OnNodes,
    /// On the volumes of these claims, which are being deleted.
    OnDeletedVolumes {
        claims: Vec<String>,
    },
    Unknown,
}

/// Members whose data does not outlive their pods.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DataAtRisk {
    pub pods: Vec<String>,
    #[serde(rename = "lie")]
    pub storage: VolatileStorage,
    #[serde(rename = "ending")]
    pub termination: Termination,
    /// Whether other members hold a copy meanwhile. If not, the data would be lost.
    #[serde(rename = "held")]
    pub is_replicated: bool,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn storage_is_durable_only_if_data_and_log_are() {
        let claim = |deleting| StorageLocation::Claim { claim: "data-zk-0".into(), deleting };
        let storage = |data: StorageLocation, log: StorageLocation| Storage {
            data,
            log,
            other_claims: vec![],
        };
        assert_eq!(storage(claim(false), claim(false)).is_durable(), Some(true));
        assert_eq!(
            (
                storage(claim(false), StorageLocation::Pod).is_durable(),
                storage(claim(false), StorageLocation::Pod).least_durable()
            ),
            (Some(false), &StorageLocation::Pod)
        );
        assert_eq!(
            storage(claim(true), claim(true)).is_durable(),
            Some(false),
            "a claim that is being deleted isn't durable"
        );
        assert_eq!(
            (
                storage(StorageLocation::Unknown, claim(false)).is_durable(),
                storage(StorageLocation::Unknown, StorageLocation::Node).is_durable()
            ),
            (None, Some(false))
        );
    }
}
