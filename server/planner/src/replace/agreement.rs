//! The guards that keep a replacement from discarding the good copy, or the only copy of data that
//! differs.

use menagerie_model::{
    EnsembleStatus, Member, MyId,
    actions::replace::AgreementFact,
    plan::{Guard, GuardFact},
};

use super::MemberResources;
use crate::guards;

/// Checks that the new member gets data that the voters agree on.
pub(super) fn check_others(status: &EnsembleStatus, myid: MyId) -> Option<Guard> {
    let others = status.members.iter().filter(|member| member.myid != myid);
    if !status.has_data_difference() {
        let has_copies_to_compare = others.filter(|member| member.state.is_serving()).count() > 1;
        let is_unknown = has_copies_to_compare && !status.others_agree(myid);
        return is_unknown.then_some(Guard::warns(AgreementFact::Unknown));
    }
    if status.is_outlier(myid) {
        return Some(Guard::warns(GuardFact::SingleVoterDiverged { myid }));
    }
    if !status.differs(myid) && status.others_agree(myid) {
        return None;
    }
    for finding in &status.findings {
        let concerns_other_voter = others
            .clone()
            .any(|other| other.votes() && finding.differing_members().contains(&other.myid));
        if concerns_other_voter && let Some(blocker) = guards::difference_blocker(finding) {
            return Some(blocker);
        }
    }
    Some(Guard::blocks(AgreementFact::Unproven))
}

/// The effect of a claim's deletion on its PersistentVolume, worst first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum VolumeFate {
    #[default]
    Deleted,
    /// Menagerie may not read the volume, as when it is limited to one namespace.
    Unknown,
    Retained,
}

/// How the data of the member that is replaced is kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Safeguard {
    /// Its data wasn't seen to differ, or is gone already.
    NotNeeded,
    RetainedVolumes,
    Export,
    Missing,
}

impl Safeguard {
    /// Prefers the volumes, which also hold what an export lacks: versions, ephemeral znodes, and
    /// what ACLs hide.
    pub fn choose(status: &EnsembleStatus, member: &Member, resources: &MemberResources) -> Self {
        let is_serving = member.state.is_serving();
        let has_volume = resources.claim_uid.is_some()
            && member.volume.as_ref().is_some_and(|volume| volume.phase == "Bound");
        if !status.differs(member.myid) || !is_serving && !has_volume {
            Self::NotNeeded
        } else if has_volume && resources.volume_fate == VolumeFate::Retained {
            Self::RetainedVolumes
        } else if is_serving && resources.can_export {
            Self::Export
        } else {
            Self::Missing
        }
    }

    pub fn guard(self, myid: MyId, resources: &MemberResources) -> Option<Guard> {
        let volumes = resources.volumes.clone();
        match self {
            Self::NotNeeded | Self::Export => None,
            Self::RetainedVolumes => {
                Some(Guard::passes(AgreementFact::VolumesRetained { volumes }))
            }
            Self::Missing if resources.volume_fate == VolumeFate::Unknown => {
                Some(Guard::blocks(AgreementFact::ReclaimPolicyUnread { myid }))
            }
            Self::Missing => Some(Guard::blocks(AgreementFact::DataUnkept { myid, volumes })),
        }
    }
}
