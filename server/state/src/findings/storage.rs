//! Data that does not outlive its pod, and volumes that are gone as soon as theirs ends: nothing is wrong with them until a pod goes.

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
    // Where the ensemble's own object says so, that is named already.
    let is_declared = observed.troubles.iter().any(|(trouble, _)| matches!(trouble, OwnerTrouble::EphemeralData { .. }));
    let goes = |member: &&menagerie_model::Member| member.storage.lasts() == Some(false) && member.storage.leaving().next().is_none();
    let members: Vec<MyId> = with_pods().filter(goes).map(|member| member.myid).collect();
    if !is_declared && !members.is_empty() {
        found.push(Finding::DataInPods { members, last });
    }
    found
}
