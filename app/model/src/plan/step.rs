//! The steps of an operation, and their writes.

use serde::{Deserialize, Serialize};

use super::deployed_settings::DeployedSettings;
use crate::{
    EnsembleName, MyId, QuorumBar, Uid,
    actions::data::DataStep,
    actions::{
        adoption::AdoptionStep,
        expand_volumes::GrowingClaim,
        pod_template::PodObject,
        replace::LostMember,
        restart::{PlannedPod, RestartTrigger},
        restore::RestoreStep,
        security::SecurityStep,
        settings::{SettingChange, SettingsObject},
    },
    kubernetes::object::ObjectRef,
};

/// A step with its expected effect and duration.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PlannedStep {
    pub step: Step,
    /// The state of the members during or right after the step, whichever is worse.
    pub during: QuorumBar,
    /// The typical duration.
    #[serde(rename = "about_s")]
    pub estimate_s: u16,
}

/// A step of an operation. Each is idempotent: it checks the state, acts only if needed, and waits
/// for the result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum Step {
    /// Check that the guards still pass.
    #[serde(rename = "check_again")]
    Recheck,
    /// Delete the member's pod with this UID, and wait for the restart checks to pass.
    RestartMember { myid: MyId, pod: String, uid: Uid, leads: bool },
    /// Write `spec.replicas` so that this member starts and joins without a vote, and wait until
    /// the leader reports it as synced.
    StartMember { myid: MyId, pod: String },
    /// Promote this member and those in `others` to voters in one `reconfig`.
    GiveVote {
        myid: MyId,
        #[serde(default, rename = "also")]
        others: Vec<MyId>,
    },
    /// Remove the votes of this member and those in `others` in one `reconfig`. `leads` says
    /// whether the leader is among them.
    TakeVote {
        myid: MyId,
        leads: bool,
        #[serde(default, rename = "also")]
        others: Vec<MyId>,
    },
    /// Make exactly these members, which have no vote, the observers: in one `reconfig`, and on the
    /// StatefulSet.
    SetObservers { myids: Vec<MyId> },
    /// Write `spec.replicas` so that the highest member's pod terminates.
    StopMember { myid: MyId, pod: String },
    /// Raise the operator's size to include this member, and wait until each new member votes and
    /// the operator has caught up.
    GrowByOwner { object: String, myid: MyId, members: u16 },
    /// Lower the operator's size so that the highest member gives up its vote and terminates, and
    /// wait until the operator has caught up.
    ShrinkByOwner { object: String, myid: MyId, pod: String, members: u16 },
    /// Delete the volume of a removed member, so that a later member doesn't start with its data.
    DeleteVolume { claim: String },
    /// Remove a finalizer that no controller handles any more, so that the deletion can finish.
    RemoveFinalizer { object: ObjectRef, finalizer: String },
    /// Delete the top-level object with the planned UID, and wait until it and the members' pods
    /// are gone.
    DeleteObject { object: ObjectRef, stateful_sets: Vec<String> },
    /// Delete the other objects that Menagerie created with the StatefulSet. The super-user's
    /// Secret is retained if the data is.
    #[serde(rename = "delete_beside")]
    DeleteAuxiliary { secret: bool },
    /// Write the objects of a new ensemble.
    WriteObjects { count: u16 },
    /// Wait until this many voters serve under one leader.
    AwaitServing { voters: u16 },
    /// Write the changed settings, conditional on the observed version, and wait until they reach
    /// the ConfigMap that members read.
    WriteSettings { object: SettingsObject },
    /// Write the changed pod template fields, conditional on the observed version, and wait until
    /// the controller has observed them.
    WritePodTemplate { object: PodObject },
    /// Wait until the owner has replaced every pod, one at a time, with one that has the new
    /// values.
    AwaitPods { object: PodObject },
    /// Scale to zero and record the previous size. Wait until every pod is gone, and check that
    /// every claim remains.
    StopAll { object: String, members: u16 },
    /// Scale back up to this many members.
    StartAll { object: String, members: u16 },
    /// Check that the ensemble stays healthy for this long.
    Watch { seconds: u16 },
    /// Write the image. On Menagerie's own StatefulSets, also set `OnDelete` so that Kubernetes
    /// replaces no pod itself.
    WriteImage { object: String, image: String },
    /// Wait until the operator has replaced every pod, one at a time, with one of this version.
    AwaitRollout { object: String, version: String },
    /// Restore the pre-upgrade image in the operator's object.
    #[serde(rename = "put_image_back")]
    RestoreImage { object: String, image: String },
    /// Clear the upgrade from the status of the operator's object, and wait until its StatefulSet
    /// has the image.
    ClearUpgrade { object: String, image: String },
    /// Restore this template revision in one of Menagerie's own StatefulSets, and wait until new
    /// pods would use it.
    #[serde(rename = "put_template_back")]
    RestoreTemplate { object: String, revision: String },
    /// Restore the previous settings, and wait until members can read them.
    #[serde(rename = "put_settings_back")]
    RestoreSettings { object: SettingsObject, changes: Vec<SettingChange> },
    /// Delete these non-serving pods, and wait until each has been recreated.
    ReplacePods { pods: Vec<PlannedPod> },
    /// Delete this non-serving pod, and wait until its successor has loaded its data with the
    /// change.
    TryChange { myid: MyId, pod: String, uid: Uid },
    /// Like `TryChange`, with settings that only this pod reads. They are written for all members
    /// once it has loaded its data.
    TrySettings { object: SettingsObject, myid: MyId, pod: String, uid: Uid },
    /// Start the first member, wait until it has loaded its data with the change, and stop it
    /// again.
    TryWhileStopped { myid: MyId, pod: String, members: u16 },
    /// Export the znodes of a member whose data differs to the backup storage.
    SaveMemberData { myid: MyId, pod: String },
    /// Save each tenant as a portable backup. That may fail only for those in `excused`. With
    /// `locks_out`, their clients can't write again.
    SaveTenants { excused: Vec<EnsembleName>, locks_out: bool },
    /// Delete a lost member's pod and claims, and wait until its replacement has synced.
    ReplaceMember { lost: LostMember },
    /// Trigger a restart by the owner, and wait until it has begun. The trigger is removed if
    /// nothing reacts to it.
    TriggerRestart { trigger: RestartTrigger, pods: Vec<PlannedPod> },
    /// Wait until each of these pods has been recreated and all members serve again.
    AwaitRestart { object: String, pods: Vec<PlannedPod> },
    /// Request this size for the claims, and wait until each reports it as its capacity.
    ExpandClaims { claims: Vec<GrowingClaim>, storage: String },
    /// Wait until these members, whose disks were full, are in sync. Delete a crashed pod if that
    /// is safe, to skip its back-off.
    RecoverMembers { pods: Vec<PlannedPod> },
    /// Delete the StatefulSet without its pods, create it with this size in a claim template, and
    /// wait until it has adopted them.
    RecreateStatefulSet { template: String, storage: String },
    /// Run one step of an adoption, or of undoing it.
    Adoption(AdoptionStep),
    /// Run one step of a change to TLS or SASL.
    Security(SecurityStep),
    /// Run one step of a restore or a recovery.
    Restore(RestoreStep),
    /// Run one step of a data operation.
    Data(DataStep),
    /// Wait until Helm or GitOps has written a template with this version, and check what else it
    /// has changed.
    AwaitDeployment { version: String, replicas: u16 },
    /// Like `AwaitDeployment`, for the intent's settings. `before` is what the members ran at
    /// planning time.
    AwaitSettings { before: DeployedSettings, replicas: u16 },
}

impl Step {
    /// Returns the member that tries a change in this step, and the UID of its pod from before the
    /// change.
    pub fn trial(&self) -> Option<(MyId, Option<&str>)> {
        match self {
            Step::TryChange { myid, uid, .. } | Step::TrySettings { myid, uid, .. } => {
                Some((*myid, Some(uid)))
            }
            Step::TryWhileStopped { myid, .. } => Some((*myid, None)),
            _ => None,
        }
    }

    /// Returns the size that a deployment must keep, if the step waits for one.
    pub const fn deployed_replicas(&self) -> Option<u16> {
        if let Step::AwaitDeployment { replicas, .. } | Step::AwaitSettings { replicas, .. } = self
        {
            Some(*replicas)
        } else {
            None
        }
    }

    /// Returns whether the step grants (`true`) or removes votes, and the affected members.
    pub fn vote_change(&self) -> Option<(bool, Vec<MyId>)> {
        let all = |myid: MyId, others: &[MyId]| [&[myid], others].concat();
        match self {
            Step::GiveVote { myid, others } => Some((true, all(*myid, others))),
            Step::TakeVote { myid, others, .. } => Some((false, all(*myid, others))),
            _ => None,
        }
    }
}

/// A planned write.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Write {
    /// Kind, namespace and name, or `reconfig`.
    pub object: String,
    /// The zero-based index of the step that performs it.
    pub step: u16,
    pub lines: Vec<DiffLine>,
}

impl Write {
    /// Returns the UID of the object, if the write deletes it.
    pub fn deleted_uid(&self) -> Option<&str> {
        match self.lines.as_slice() {
            [DiffLine::Removed(line)] => line.strip_prefix(UID_PREFIX),
            _ => None,
        }
    }
}

const UID_PREFIX: &str = "uid: ";

/// A line of a diff.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DiffLine {
    /// Unchanged context.
    Same(String),
    Added(String),
    Removed(String),
}

impl DiffLine {
    /// Returns the lines of a write that deletes the object with this UID.
    pub fn deletion(uid: impl std::fmt::Display) -> Vec<Self> {
        vec![Self::Removed(format!("{UID_PREFIX}{uid}"))]
    }
}

/// The first writes of an adoption.
#[derive(Clone, Debug, Default)]
pub struct PlannedConversion {
    pub image: String,
    pub digest: String,
    /// Each object's title and diff.
    pub writes: Vec<(String, Vec<DiffLine>)>,
}
