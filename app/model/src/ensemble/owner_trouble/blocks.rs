//! The actions that each operator problem blocks.

use super::OwnerTrouble;

impl OwnerTrouble {
    /// Returns whether scaling is blocked, however briefly the problem has existed.
    pub const fn blocks_size(&self) -> bool {
        !matches!(
            self,
            OwnerTrouble::VolumeSizeIgnored { .. }
                | OwnerTrouble::DefaultPassword { .. }
                | OwnerTrouble::EphemeralData { .. }
                | OwnerTrouble::SettingsOverridden { .. }
                | OwnerTrouble::BudgetIgnored { .. }
        )
    }

    /// Returns whether an image change is blocked, because the operator would apply it only partly or stop reconciling.
    pub const fn blocks_upgrade(&self) -> bool {
        self.blocks_size()
    }

    /// Returns whether a settings change is blocked, because it wouldn't be applied or would change more than the settings.
    pub const fn blocks_settings(&self) -> bool {
        self.blocks_restart()
            || matches!(
                self,
                OwnerTrouble::Refused { .. }
                    | OwnerTrouble::NobodyActs { .. }
                    | OwnerTrouble::UpdateStuck { .. }
                    | OwnerTrouble::PackageGone { .. }
                    | OwnerTrouble::RestartsAtEveryChange { .. }
                    | OwnerTrouble::EditedBelow { .. }
            )
    }

    /// Returns whether stop and start are blocked, because the operator wouldn't perform them.
    pub const fn blocks_stop(&self) -> bool {
        matches!(self, OwnerTrouble::Paused { .. } | OwnerTrouble::DeletionHangs { .. } | OwnerTrouble::NobodyActs { .. })
    }

    /// Returns whether deletion is blocked, because the finalizer could wait forever.
    pub const fn blocks_deletion(&self) -> bool {
        matches!(self, OwnerTrouble::PackageGone { .. })
    }

    /// Returns whether a restart by the operator is blocked, because it would happen only partly or not at all.
    pub const fn blocks_trigger(&self) -> bool {
        self.blocks_size()
    }

    /// Returns whether any restart of members is blocked.
    pub const fn blocks_restart(&self) -> bool {
        matches!(self, OwnerTrouble::Upgrading { .. } | OwnerTrouble::DeletionHangs { .. } | OwnerTrouble::Stopped { .. })
    }
}
