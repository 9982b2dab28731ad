//! Driver for pravega's `ZookeeperCluster` (operator v0.2.15) and HarmonyCloud's fork.
//!
//! The status lags by up to 30 s and can list stopped pods as ready. It is therefore used only for facts with no other source: versions,
//! the operator's metadata znode, and the operator's errors.

mod unheeded;

use menagerie_model::ensemble::{
    driver::{DriverKind, Layer, OwnerSize},
    owner_trouble::{OwnerTrouble, UnheededChange},
};
use serde_json::Value;

use super::{
    Driver, Gathered, OwnerObject,
    evidence::{conditions, layer},
    facts::{condition, count, finalizer, has_pods, holds, reason, text, title, wanted, yes},
};
use crate::custom::DEFAULT_PASSWORD;

/// Below three members, an operator-managed ensemble doesn't recover by itself (pravega#575: scaling from 3 to 2 breaks it).
pub(super) const LEAST: u16 = 3;
pub(super) const MOST: u16 = 7;

/// The finalizer that makes the operator delete the volumes before the resource is removed.
const CLEAN_UP: &str = "cleanUpZookeeperPVC";

pub(super) struct Pravega;

impl Driver for Pravega {
    fn layer(&self, owner: &OwnerObject) -> Layer {
        let (spec, status) = (&owner.body.spec, &owner.body.status);
        let conditions = conditions(status);
        // Only the fork has a phase. Upstream, the ready count is more informative than the conditions, though it may be 30 s old.
        let says = text(status, &["phase"]).map(str::to_owned).or_else(|| {
            let (ready, all) = (count(status, &["readyReplicas"])?, count(status, &["replicas"])?);
            Some(format!("{ready} of {all} ready"))
        });
        Layer { says, replicas: count(spec, &["replicas"]), conditions, ..layer(owner.kind, &owner.api_version, &owner.metadata) }
    }

    fn size(&self, owner: &OwnerObject) -> OwnerSize {
        OwnerSize {
            driver: DriverKind::Pravega,
            object: title(owner),
            name: owner.metadata.name.clone().unwrap_or_default(),
            path: vec!["spec".into(), "replicas".into()],
            declared: count(&owner.body.spec, &["replicas"]),
            least: LEAST,
            most: MOST,
        }
    }

    fn caught_up(&self, owner: &OwnerObject) -> bool {
        let (status, layer) = (&owner.body.status, self.layer(owner));
        let ready = ["replicas", "readyReplicas"].iter().all(|key| count(status, &[key]) == layer.replicas);
        layer.replicas.is_some() && ready && holds(&layer, "PodsReady") && !holds(&layer, "Upgrading")
    }

    fn takes_volumes(&self, owner: &OwnerObject) -> bool {
        text(&owner.body.spec, &["persistence", "reclaimPolicy"]) == Some("Delete")
    }

    /// The operator adds its finalizer for `reclaimPolicy: Delete` and for ephemeral storage, and ignores it once volumes are retained.
    fn idle_finalizer(&self, owner: &OwnerObject) -> Option<String> {
        let mut all = owner.metadata.finalizers.iter().flatten();
        let clean_up = all.find(|finalizer| *finalizer == CLEAN_UP)?;
        (!is_ephemeral(&owner.body.spec) && !self.takes_volumes(owner)).then(|| clean_up.clone())
    }

    /// `currentVersion` keeps the old tag until the upgrade has finished.
    fn image_before(&self, owner: &OwnerObject) -> Option<String> {
        let (repository, tag) = (text(&owner.body.spec, &["image", "repository"])?, text(&owner.body.status, &["currentVersion"])?);
        text(&owner.body.status, &["targetVersion"]).filter(|target| *target != tag)?;
        Some(format!("{repository}:{tag}"))
    }

    fn troubles(&self, owner: &OwnerObject, gathered: &Gathered) -> Vec<OwnerTrouble> {
        let (spec, status, layer) = (&owner.body.spec, &owner.body.status, self.layer(owner));
        let object = title(owner);
        let mut found = upgrade(owner, &layer);
        if let Some(finalizer) = finalizer(owner).filter(|_| layer.deleting_since.is_some() && has_pods(gathered)) {
            found.push(OwnerTrouble::DeletionHangs { object: object.clone(), finalizer: finalizer.clone() });
        }
        // A reported problem or a missing metadata znode explains an unapplied spec. Without either, the operator isn't running.
        let explained = !found.is_empty() || !yes(status, &["metaRootCreated"]);
        match (layer.replicas, wanted(gathered)) {
            (Some(_), None) => found.push(OwnerTrouble::NoStatefulSet { object: object.clone() }),
            (Some(declared), Some(replicas)) if declared != replicas && explained => {
                found.push(OwnerTrouble::SizeNotApplied { object: object.clone(), declared, replicas });
            }
            (Some(declared), Some(wanted)) if declared != wanted && is_ephemeral(spec) => {
                found.push(OwnerTrouble::RecordLost { object: object.clone(), declared, wanted });
            }
            (Some(declared), Some(wanted)) if declared != wanted => {
                let change = UnheededChange::Members { declared, wanted };
                found.push(OwnerTrouble::NobodyActs { object: object.clone(), change });
            }
            _ if explained => {}
            _ => found.extend(unheeded::template(owner, gathered)),
        }
        let all_ready = layer.replicas.is_some() && count(status, &["readyReplicas"]) == layer.replicas;
        if !yes(status, &["metaRootCreated"]) {
            // If all members are ready but the status has neither the metadata znode nor a version, an earlier ensemble's znode is blocking
            // the operator.
            let stuck = all_ready && !holds(&layer, "PodsReady") && text(status, &["currentVersion"]).is_none();
            found.push(if stuck {
                OwnerTrouble::RecordInTheWay { object: object.clone() }
            } else {
                OwnerTrouble::RecordMissing { object: object.clone() }
            });
        }
        if is_ephemeral(spec) {
            found.push(OwnerTrouble::EphemeralData { object: object.clone() });
        }
        found.extend(unheeded::volume_size(owner, gathered));
        found.extend(unheeded::budget(owner, gathered));
        found.extend(unheeded::overridden_settings(owner));
        let annotations = owner.metadata.annotations.as_ref();
        if annotations.is_some_and(|annotations| annotations.contains_key("middleware.maintenance.lock")) {
            found.push(OwnerTrouble::RestartIgnored { object: object.clone() });
        }
        if text(spec, &["sasl", "password"]) == Some(DEFAULT_PASSWORD) {
            found.push(OwnerTrouble::DefaultPassword { object, opens: None });
        }
        found
    }
}

/// Reads the `Error` and `Upgrading` conditions. After ten minutes without progress, the operator reports `UpgradeFailed` and stops
/// reconciling, while `Upgrading` stays true.
fn upgrade(owner: &OwnerObject, layer: &Layer) -> Vec<OwnerTrouble> {
    let object = title(owner);
    if let Some(error) = condition(layer, "Error").filter(|error| error.status == "True") {
        let failed = error.reason.as_deref() == Some("UpgradeFailed");
        let reason = reason(error);
        return vec![if failed { OwnerTrouble::UpgradeFailed { object, reason } } else { OwnerTrouble::Failing { object, reason } }];
    }
    let to = text(&owner.body.status, &["targetVersion"]).map(str::to_owned);
    if holds(layer, "Upgrading") { vec![OwnerTrouble::Upgrading { object, to }] } else { Vec::new() }
}

/// Returns whether the data lives in the pods. The operator ignores case, and its own CRD spells the value `Ephemeral`.
fn is_ephemeral(spec: &Value) -> bool {
    text(spec, &["storageType"]).is_some_and(|kind| kind.eq_ignore_ascii_case("ephemeral"))
}
