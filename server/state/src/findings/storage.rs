//! Reports data and volumes that will be lost with their pod. They show no symptoms until a pod is deleted.

use menagerie_core::observed::ObservedEnsemble;
use menagerie_model::{
    MyId,
    ensemble::{finding::Finding, owner_trouble::OwnerTrouble},
};

use crate::projection::Sight;

pub fn of(observed: &ObservedEnsemble, sights: &[Sight<'_>]) -> Vec<Finding> {
    let last = sights.iter().filter(|sight| sight.member.votes()).count() == 1;
    let with_pods = || sights.iter().map(|sight| &sight.member).filter(|member| member.facts.is_some());
    let leaving = |member: &menagerie_model::Member| {
        let claim = member.storage.leaving().next()?.clone();
        Some(Finding::VolumeLeaves { myid: member.myid, pod: member.pod.clone(), claim, last })
    };
    let mut found: Vec<Finding> = with_pods().filter_map(leaving).collect();
    // If the ensemble's own object declares ephemeral storage, that is already reported.
    let is_declared = observed.troubles.iter().any(|(trouble, _)| matches!(trouble, OwnerTrouble::EphemeralData { .. }));
    let goes = |member: &&menagerie_model::Member| member.storage.lasts() == Some(false) && member.storage.leaving().next().is_none();
    let members: Vec<MyId> = with_pods().filter(goes).map(|member| member.myid).collect();
    if !is_declared && !members.is_empty() {
        found.push(Finding::DataInPods { members, last });
    }
    found
}
