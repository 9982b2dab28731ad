//! Reports data and volumes that will be lost with their pod. They show no symptoms until a pod is deleted.

use menagerie_core::observed::ObservedEnsemble;
use menagerie_model::{
    MyId,
    ensemble::{finding::Finding, operator_problem::OperatorProblem},
};

use crate::projection::MemberView;

pub fn check(observed: &ObservedEnsemble, views: &[MemberView<'_>]) -> Vec<Finding> {
    let is_only_voter = views.iter().filter(|view| view.member.votes()).count() == 1;
    let with_pods = || views.iter().map(|view| &view.member).filter(|member| member.facts.is_some());
    let volume_finding = |member: &menagerie_model::Member| {
        let claim = member.storage.deleting_claims().next()?.clone();
        Some(Finding::VolumeDeleted { myid: member.myid, pod: member.pod.clone(), claim, last: is_only_voter })
    };
    let mut findings: Vec<Finding> = with_pods().filter_map(volume_finding).collect();
    // If the ensemble's own object declares ephemeral storage, that is already reported.
    let is_declared = observed.operator_problems.iter().any(|(problem, _)| matches!(problem, OperatorProblem::EphemeralData { .. }));
    let is_ephemeral =
        |member: &&menagerie_model::Member| member.storage.is_durable() == Some(false) && member.storage.deleting_claims().next().is_none();
    let members: Vec<MyId> = with_pods().filter(is_ephemeral).map(|member| member.myid).collect();
    if !is_declared && !members.is_empty() {
        findings.push(Finding::DataInPods { members, last: is_only_voter });
    }
    findings
}
