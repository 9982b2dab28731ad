//! The supported anti-affinity rules and their topology keys.

use strum::{EnumIter, EnumString, IntoEnumIterator, IntoStaticStr, VariantNames};

/// How members are spread across nodes and zones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter, EnumString, IntoStaticStr, VariantNames)]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum AntiAffinity {
    Off,
    /// Different nodes and different zones, if there are enough.
    Preferred,
    /// Different nodes, if there are enough.
    PreferredHostname,
    /// Different zones, if there are enough.
    PreferredZone,
    /// Different nodes, or the pods aren't scheduled.
    RequiredHostname,
    /// Different zones, or the pods aren't scheduled.
    RequiredZone,
}

/// The topology key for nodes.
const HOSTNAME: &str = "kubernetes.io/hostname";
/// The topology key for zones.
pub const ZONE: &str = "topology.kubernetes.io/zone";

impl AntiAffinity {
    /// Returns the topology keys of the required terms and of the preferred terms, highest weight
    /// first.
    pub const fn topologies(self) -> (&'static [&'static str], &'static [&'static str]) {
        match self {
            AntiAffinity::Off => (&[], &[]),
            AntiAffinity::Preferred => (&[], &[HOSTNAME, ZONE]),
            AntiAffinity::PreferredHostname => (&[], &[HOSTNAME]),
            AntiAffinity::PreferredZone => (&[], &[ZONE]),
            AntiAffinity::RequiredHostname => (&[HOSTNAME], &[]),
            AntiAffinity::RequiredZone => (&[ZONE], &[]),
        }
    }

    /// Returns `Some(true)` if members require separate zones, `Some(false)` for separate nodes,
    /// and `None` if neither is required.
    pub const fn required_by_zone(self) -> Option<bool> {
        match self {
            AntiAffinity::RequiredHostname => Some(false),
            AntiAffinity::RequiredZone => Some(true),
            AntiAffinity::Off
            | AntiAffinity::Preferred
            | AntiAffinity::PreferredHostname
            | AntiAffinity::PreferredZone => None,
        }
    }

    /// Returns the rule with exactly these topology keys.
    pub fn from_topologies(required: &[&str], preferred: &[&str]) -> Option<Self> {
        Self::iter().find(|kind| kind.topologies() == (required, preferred))
    }
}
