//! The warnings that must be confirmed, because they name a loss, a leak or a wrong result that the
//! request didn't ask for.
//!
//! The plan's fingerprint is the confirmation. A form always sends it, and a script has to read the
//! plan to get it.

use super::{GuardFact, GuardOutcome, Plan};
use crate::{
    actions::{
        create::{VolumePolicy, fact::CreateFact},
        delete::DeleteFact,
        deployment::DeploymentFact,
        intent::Intent,
        replace::ReplaceFact,
        restore::RestoreFact,
        security::SecurityFact,
        settings::SettingRisk,
        sharing::SharingFact,
        size::ScaleFact,
        upgrade::{UpgradeFact, VersionChange},
    },
    ensemble::storage::Termination,
};

impl Plan {
    /// Returns the warnings that keep the plan from starting without its fingerprint.
    pub fn losses(&self) -> impl Iterator<Item = &GuardFact> {
        let warnings = self
            .guards
            .iter()
            .filter(|guard| guard.outcome == GuardOutcome::Warns)
            .map(|guard| &guard.fact);
        warnings.filter(|fact| match fact {
            // A copy in another ensemble takes nothing from the application, and neither does a
            // recovery.
            GuardFact::Restore(RestoreFact::Application(_)) => self.undoes_writes(),
            GuardFact::Create(CreateFact::PortsOpen { .. }) => {
                matches!(&self.intent, Intent::Create(spec) if spec.network_policy)
            }
            _ => fact.can_be_loss(),
        })
    }

    fn undoes_writes(&self) -> bool {
        self.guards
            .iter()
            .any(|guard| matches!(guard.fact, GuardFact::Restore(RestoreFact::WritesUndone { .. })))
    }
}

impl GuardFact {
    /// Returns whether some plans have this fact among their [losses](Plan::losses).
    pub fn can_be_loss(&self) -> bool {
        match self {
            Self::Sharing(SharingFact::DeletedLoginsReturn { .. }) => true,
            Self::Sharing(fact) => fact.needs_review(),
            Self::DataAtRisk(data) if data.is_replicated => {
                data.termination != Termination::Rolling
            }
            Self::DataAtRisk(data) => data.termination == Termination::DeleteEphemeral,
            Self::Upgrade(UpgradeFact::TargetVersion {
                change: VersionChange::PatchDowngrade | VersionChange::Unknown,
                ..
            })
            | Self::Upgrade(UpgradeFact::FipsRefusesSasl { .. })
            | Self::Create(
                CreateFact::DataNotRetained { volumes: VolumePolicy::Ephemeral }
                | CreateFact::PortsOpen { .. },
            )
            | Self::Setting(SettingRisk::MaxBufferLowered)
            | Self::Deployment(DeploymentFact::ConfigMapChanged { .. })
            | Self::Scale(ScaleFact::StaleVolumes { .. })
            | Self::Delete(DeleteFact::ChrootsLost { .. })
            | Self::Replace(ReplaceFact::NodeLost { .. })
            | Self::Security(SecurityFact::SharedAuthority)
            | Self::Restore(
                RestoreFact::DigestDiffers
                | RestoreFact::ClockWentBack
                | RestoreFact::Application(_),
            ) => true,
            _ => false,
        }
    }
}
