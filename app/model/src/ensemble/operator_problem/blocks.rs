//! The actions that each operator problem blocks.

use super::OperatorProblem;

impl OperatorProblem {
    /// Returns whether scaling is blocked, however briefly the problem has existed.
    pub const fn blocks_scaling(&self) -> bool {
        !matches!(
            self,
            OperatorProblem::VolumeSizeIgnored { .. }
                | OperatorProblem::DefaultPassword { .. }
                | OperatorProblem::EphemeralData { .. }
                | OperatorProblem::SettingsOverridden { .. }
                | OperatorProblem::BudgetIgnored { .. }
        )
    }

    /// Returns whether an image change is blocked, because the operator would apply it only partly
    /// or stop reconciling.
    pub const fn blocks_upgrade(&self) -> bool {
        self.blocks_scaling()
    }

    /// Returns whether a settings change is blocked, because it wouldn't be applied or would change
    /// more than the settings.
    pub const fn blocks_settings(&self) -> bool {
        self.blocks_restart()
            || matches!(
                self,
                OperatorProblem::Refused { .. }
                    | OperatorProblem::NotReconciled { .. }
                    | OperatorProblem::UpdateStuck { .. }
                    | OperatorProblem::PackageGone { .. }
                    | OperatorProblem::RestartsAtEveryChange { .. }
                    | OperatorProblem::Drifted { .. }
            )
    }

    /// Returns whether a repair is blocked, because OpenSaola wouldn't pass the image on, or would
    /// change more than the image.
    pub const fn blocks_repair(&self) -> bool {
        matches!(
            self,
            OperatorProblem::UpdateStuck { .. }
                | OperatorProblem::PackageGone { .. }
                | OperatorProblem::RestartsAtEveryChange { .. }
                | OperatorProblem::Drifted { .. }
        )
    }

    /// Returns whether stop and start are blocked, because the operator wouldn't perform them.
    pub const fn blocks_stop(&self) -> bool {
        matches!(
            self,
            OperatorProblem::Paused { .. }
                | OperatorProblem::DeletionHangs { .. }
                | OperatorProblem::NotReconciled { .. }
        )
    }

    /// Returns whether deletion is blocked, because the finalizer could wait forever.
    pub const fn blocks_deletion(&self) -> bool {
        matches!(self, OperatorProblem::PackageGone { .. })
    }

    /// Returns whether a restart by the operator is blocked, because it would happen only partly or
    /// not at all.
    pub const fn blocks_operator_restart(&self) -> bool {
        self.blocks_scaling()
    }

    /// Returns whether any restart of members is blocked.
    pub const fn blocks_restart(&self) -> bool {
        matches!(
            self,
            OperatorProblem::Upgrading { .. }
                | OperatorProblem::DeletionHangs { .. }
                | OperatorProblem::Stopped { .. }
        )
    }
}
