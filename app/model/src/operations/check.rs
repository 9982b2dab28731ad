//! The conditions that steps wait for, and their evidence.

use serde::{Deserialize, Serialize};

use crate::Timestamp;

/// A condition with its newest evidence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Check {
    pub condition: Condition,
    pub met: bool,
    /// Figures and ids, not sentences: `uid 7c1f… → a90b…`, `212 behind`.
    pub evidence: String,
    /// When the evidence was observed.
    pub at: Timestamp,
}

/// A condition that a step waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Condition {
    /// The guards still pass.
    GuardsPass,
    /// The PodDisruptionBudget allows an eviction. Only listed while unmet.
    BudgetAllows,
    /// The pod has been replaced and is Ready.
    NewPodReady,
    /// `srvr` reports leader, follower or observer.
    #[serde(rename = "answers_srvr")]
    RespondsToSrvr,
    /// The leader counts every other voter as synced.
    SyncedWithLeader,
    /// The member has at least the data that existed before its pod was removed.
    #[serde(rename = "data_kept")]
    DataRetained,
    /// The member has reached the zxid that the leader had when the member started.
    ZxidReached,
    /// Exactly one leader, and the same voters as before.
    OneLeader,
    /// The member has about as many znodes as the leader.
    ZnodeCountEqual,
    /// The other conditions have held for ten seconds.
    Steady,
    ObjectsWritten,
    /// The pods exist.
    PodsStarted,
    /// The desired number of voters is serving under one leader.
    VotersServe,
    /// The member has joined or left the voting view, as planned.
    VotingView,
    PodGone,
    VolumeGone,
    /// The operator's object declares the desired number of members.
    #[serde(rename = "number_written")]
    SizeWritten,
    /// The operator's status agrees with the members. The next size must not be written before
    /// then.
    OwnerCaughtUp,
    ObjectGone,
    /// All pods of the ensemble are gone.
    PodsGone,
    /// The template has the desired image, and its controller has observed it.
    ImageWritten,
    /// Every pod runs the desired image.
    #[serde(rename = "pods_renewed")]
    PodsUpgraded,
    /// `srvr` reports the desired version.
    #[serde(rename = "version_answered")]
    VersionReported,
    /// The ConfigMap that members read has the new values.
    SettingsWritten,
    /// The pod template has the new values, and its controller has seen them.
    TemplateWritten,
    /// The member that tries a change has loaded its data with it.
    DataLoaded,
    /// The pod itself has the new values.
    PodAsWritten,
    /// The object declares the ensemble stopped or running, as planned.
    #[serde(rename = "order_written")]
    RunStateWritten,
    /// Every claim still exists.
    #[serde(rename = "volumes_stay")]
    VolumesRetained,
    /// The operator's status shows no running or failed upgrade.
    StatusCleared,
    FinalizerRemoved,
    /// The trigger that makes the owner restart the members is written.
    TriggerWritten,
    /// A pod or the revision has changed, so the owner is acting on the trigger.
    RestartBegun,
    /// The expected number of pods have been replaced and are serving.
    PodsReplaced,
    /// A trigger that had no effect has been removed.
    #[serde(rename = "trigger_taken_back")]
    TriggerRemoved,
    /// The operator is acting on the change. Only listed while unmet.
    OwnerActs,
    /// Every claim reports at least the requested capacity.
    VolumesExpanded,
    /// A recreated StatefulSet exists and owns the pods.
    PodsAdopted,
    /// A complete backup has been written and read back.
    BackedUp,
    /// A connection shows that the member accepts or refuses clients as its TLS and SASL settings
    /// say.
    AccessVerified,
    /// The Secret has a certificate with which members can start.
    CertificateReady,
    /// The backup was read and replayed without a fault.
    BackupVerified,
    /// Every pod runs without its server.
    MembersHeld,
    /// The data that was on the volumes is in an exact backup.
    DataSaved,
    /// Every volume has the files, with the right checksums.
    FilesStaged,
    /// The members are told to start from the restored files.
    FilesSwitched,
    /// The tree that ZooKeeper has loaded equals the backup, in data, ACLs and stats.
    TreeEqual,
}
