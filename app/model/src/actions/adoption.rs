//! The vocabulary of adopting a StatefulSet that Menagerie didn't create.
//! `docs/ensembles/adoption.md` describes the procedure.

use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr};

use crate::ensemble::deployer::Deployer;

/// The annotation by which a person confirms that Helm, Argo CD or Flux no longer manages a
/// StatefulSet.
pub const RELEASED_ANNOTATION: &str = "menagerie.dev/released";

/// An unfinished adoption, as recorded on the StatefulSet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Adoption {
    pub stage: AdoptionStage,
    /// The template revision from before the adoption.
    pub original_revision: String,
    /// Whether the original keeps its transaction log in the pod, so that going back discards a
    /// member's recent writes.
    pub moves_log: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, EnumString, IntoStaticStr)]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum AdoptionStage {
    /// The StatefulSet has Menagerie's template, and can go back.
    Begun,
    /// It has its original template again.
    Undoing,
    /// Members may have a versioned server list, which the original ones would refuse. There is no
    /// way back.
    Committed,
}

/// The family of images whose variables and directories a StatefulSet uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ImageFamily {
    Official,
    Bitnami,
    Confluent,
}

/// The immutable fields of a StatefulSet that an adoption may have to change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PodManagement {
    /// `podManagementPolicy`.
    pub policy: String,
    /// `serviceName`.
    pub service: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "phase", rename_all = "snake_case")]
pub enum AdoptionStep {
    BackUp,
    /// Write Menagerie's objects and pod template, if their hash is still `digest`.
    Begin {
        image: String,
        digest: String,
    },
    /// Write Menagerie's template again, after an undo or a deployer has replaced it.
    Reapply,
    /// Delete the StatefulSet without its pods, and create it with these fields.
    Recreate {
        to: PodManagement,
    },
    /// Give up the way back, and let members start with `reconfigEnabled`.
    Commit,
    /// Mark the StatefulSet as Menagerie's own.
    Finish,
    RestoreTemplate,
    /// Remove Menagerie's objects, and restore the update strategy.
    CleanUp,
}

/// The result of one guard of an adoption.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AdoptionFact {
    /// The ensemble is Menagerie's own, an operator's, or spread over several objects.
    NotAdoptable,
    Refused {
        reason: Refusal,
        subject: String,
    },
    Layout {
        family: ImageFamily,
        data_dir: String,
        log_dir: String,
    },
    /// Names only, because values may be secret.
    CarriedOver {
        names: Vec<String>,
    },
    LeftBehind {
        names: Vec<String>,
    },
    /// The transaction logs are in the pods, and move to the data volumes.
    LogMoves,
    /// No image is offered for the running release, or for a later patch of it.
    NoImage {
        version: String,
    },
    VersionChanges {
        from: String,
        to: String,
    },
    /// The deployer could still delete these objects.
    NotReleased {
        deployer: Deployer,
        objects: Vec<String>,
    },
    Released {
        deployer: Deployer,
    },
    NoBackup,
    BackupFailed {
        reason: String,
    },
    BackupIncomplete,
    /// The only member is down for about this long, plus the time to pull the image.
    Pause {
        seconds: u16,
    },
    WayBack,
    NoWayBack,
    NothingToUndo,
    /// The action must wait until the adoption is undone.
    UndoFirst,
    /// A converted member didn't find its data, and refused to start.
    DataNotFound {
        pod: String,
    },
    CannotStart {
        pod: String,
        reason: String,
    },
}

/// Why a StatefulSet can't be adopted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Refusal {
    UnknownImage,
    /// The start command does more than compute the server's ID and list.
    Script,
    /// A variable, flag, setting or field has no equivalent.
    Unsupported,
    /// A value comes from a Secret, another variable, or an object that can't be read.
    Unreadable,
    Tls,
    /// A directory isn't on a volume from a claim template.
    NoVolume,
    /// A member reports other directories than the template implies.
    DirectoriesDiffer,
    ServerList,
    /// Some pods have an older template.
    OutdatedPods,
    /// An object has a name that Menagerie needs.
    NameTaken,
}

impl Refusal {
    /// Names the thing that is refused. `subject` is shown and stored, so it must not be a secret.
    pub fn of(self, subject: impl Into<String>) -> AdoptionFact {
        AdoptionFact::Refused { reason: self, subject: subject.into() }
    }
}
