//! Volumes that outlived their ensemble. A new ensemble can have the same name if it reuses them.

use serde::{Deserialize, Serialize};

use crate::{
    EnsembleName, Timestamp,
    actions::size::SizeError,
    ensemble::{driver::DriverKind, member::Volume},
};

/// The volumes of a deleted ensemble.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RetainedVolumes {
    pub ensemble: EnsembleName,
    /// In member order.
    pub volumes: Vec<Volume>,
    /// Creation time of the oldest volume.
    #[serde(rename = "made")]
    pub created_at: Option<Timestamp>,
    /// Whether an operator created the volumes. Servers only find data that was written in their
    /// own directory layout.
    pub by_operator: bool,
    /// The number of voters at the deletion, if Menagerie recorded it. A scale-down can leave more
    /// volumes than that.
    #[serde(default)]
    pub last_size: Option<u16>,
}

impl RetainedVolumes {
    /// Returns the size to offer: the last one, or else one member per volume. `None` if neither
    /// fits the volumes.
    pub fn members(&self) -> Option<u16> {
        self.last_size
            .into_iter()
            .chain([self.volumes.len() as u16])
            .find(|members| self.fits(*members))
    }

    /// Returns whether an ensemble of this size can reuse the volumes. Any other size might lack a
    /// quorum of the voters recorded on them.
    pub fn fits(&self, members: u16) -> bool {
        let is_known_size =
            self.last_size == Some(members) || usize::from(members) == self.volumes.len();
        let has_volume = |ordinal: u16| {
            self.volumes
                .get(usize::from(ordinal))
                .is_some_and(|volume| volume.claim.ends_with(&format!("-{ordinal}")))
        };
        let is_majority = self.last_size.is_none_or(|last| members > last / 2);
        is_known_size
            && is_majority
            && SizeError::for_size(members).is_none()
            && (0..members).all(has_volume)
    }

    /// Returns whether servers run by `driver` would find the data.
    pub const fn is_usable_by(&self, driver: DriverKind) -> bool {
        matches!(
            (self.by_operator, driver),
            (false, DriverKind::StatefulSet) | (true, DriverKind::Pravega | DriverKind::OpenSaola)
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn size_defaults_to_volume_count() {
        let retained = |claims: &[&str]| RetainedVolumes {
            ensemble: EnsembleName::new("alpha", "prod", "zk"),
            volumes: claims
                .iter()
                .map(|claim| Volume {
                    claim: (*claim).into(),
                    phase: "Bound".into(),
                    size: None,
                    storage_class: None,
                    deleting: false,
                })
                .collect(),
            created_at: None,
            by_operator: false,
            last_size: None,
        };
        assert_eq!(retained(&["data-zk-0", "data-zk-1", "data-zk-2"]).members(), Some(3));
        assert_eq!(retained(&["data-zk-0"]).members(), Some(1));
        assert_eq!(
            retained(&["data-zk-0", "data-zk-1"]).members(),
            None,
            "two is not a valid size"
        );
        assert_eq!(
            retained(&["data-zk-0", "data-zk-2", "data-zk-3"]).members(),
            None,
            "a volume is missing"
        );
    }

    #[test]
    fn last_size_is_offered_if_its_volumes_exist() {
        let volume = |ordinal: &u16| Volume {
            claim: format!("data-zk-{ordinal}"),
            phase: "Bound".into(),
            size: None,
            storage_class: None,
            deleting: false,
        };
        let retained = |ordinals: &[u16], last_size| RetainedVolumes {
            ensemble: EnsembleName::new("alpha", "prod", "zk"),
            volumes: ordinals.iter().map(volume).collect(),
            created_at: None,
            by_operator: true,
            last_size,
        };
        let shrunk = retained(&[0, 1, 2, 3, 4], Some(3));
        assert_eq!(shrunk.members(), Some(3));
        assert_eq!([1, 3, 5, 7].map(|members| shrunk.fits(members)), [false, true, true, false]);
        assert_eq!(retained(&[0, 1, 2, 4], Some(3)).members(), Some(3));
        assert_eq!(retained(&[0, 2, 3, 4], Some(3)).members(), None);
        assert_eq!(retained(&[0], Some(3)).members(), None, "one of three voters elects no leader");
        assert!(!retained(&[0, 1, 2, 3, 4], None).fits(3), "the volumes may list five voters");
    }
}
