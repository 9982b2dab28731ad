//! The facts that guards establish about a creation.

use serde::{Deserialize, Serialize};

use crate::actions::create::VolumePolicy;

/// A fact about a creation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum CreateFact {
    /// The new ensemble adopts the data of an earlier one. `known` says whether it can read that
    /// data.
    VolumesTakenOver { claims: Vec<String>, known: bool },
    /// The object that already has the name, if any.
    NameFree { taken_by: Option<String> },
    /// The new ensemble's data will be deleted with the ensemble or with its pods.
    #[serde(rename = "DataGoes")]
    DataNotRetained { volumes: VolumePolicy },
    /// The image may have to be pulled.
    ImagePull { image: String },
    /// No NetworkPolicy protects the members' internal ports, either by choice or because Menagerie
    /// lacks permission (`refused`).
    PortsOpen { refused: bool },
    /// The namespace will be created too.
    #[serde(rename = "NamespaceMade")]
    NamespaceCreated { namespace: String },
    /// No ready OpenSaola operator watches the namespace; `watched` lists those that are watched.
    /// An operator that Menagerie can't see may still watch it.
    NotWatched { namespace: String, watched: Vec<String> },
    /// The namespace enforces Pod Security `restricted`, which the pods of pravega's operator can't
    /// meet.
    NamespaceRestricted { namespace: String },
}
