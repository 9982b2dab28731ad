//! The kinds of ensembles, which differ in what Menagerie can see and do.

use super::EnsembleName;

/// Stands in for the cluster in the name `by_address/GROUP/NAME`. No cluster's name
/// can have an underscore.
pub const BY_ADDRESS: &str = "by_address";
/// Begins the name of each tenant. No Kubernetes object's name can have an underscore.
pub(crate) const TENANT_PREFIX: &str = "tenant_";

/// Where an ensemble's members are. Match it without a wildcard, so that the compiler asks about
/// a new kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EnsembleKind {
    /// They are pods of its own.
    Kubernetes,
    /// They are known only by their addresses.
    ByAddress,
    /// It has none, and is a chroot on a shared ensemble.
    Tenant,
}

impl EnsembleName {
    pub fn kind(&self) -> EnsembleKind {
        if self.cluster == BY_ADDRESS {
            EnsembleKind::ByAddress
        } else if self.name.starts_with(TENANT_PREFIX) {
            EnsembleKind::Tenant
        } else {
            EnsembleKind::Kubernetes
        }
    }
}

impl EnsembleKind {
    /// Returns whether the members are pods of its own, with logs, files and objects to change.
    pub const fn has_pods(self) -> bool {
        match self {
            Self::Kubernetes => true,
            Self::ByAddress | Self::Tenant => false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn name_gives_the_kind() {
        let cases = [
            (EnsembleName::new("alpha", "shop", "tenant-zk"), EnsembleKind::Kubernetes),
            (EnsembleName::by_address("shop", "zk"), EnsembleKind::ByAddress),
            (EnsembleName::tenant("alpha", "shop", "orders"), EnsembleKind::Tenant),
        ];
        for (name, kind) in cases {
            assert_eq!(name.kind(), kind, "{name}");
        }
    }
}
