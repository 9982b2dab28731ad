//! Short labels for a plan's steps, for use in assertions.

use menagerie_model::plan::{Plan, Step};

fn voters(step: &Step) -> String {
    step.vote_change()
        .map(|(_, myids)| myids.iter().map(ToString::to_string).collect::<Vec<_>>().join("+"))
        .unwrap_or_default()
}

pub fn step_labels(plan: &Plan) -> Vec<String> {
    plan.steps.iter().map(|planned| label(&planned.step)).collect()
}

fn label(step: &Step) -> String {
    match step {
        Step::Recheck => "check".to_owned(),
        Step::RestartMember { myid, leads: true, .. } => format!("restart {myid} leader"),
        Step::RestartMember { myid, .. } => format!("restart {myid}"),
        Step::StartMember { myid, .. } => format!("start {myid}"),
        Step::GiveVote { .. } => format!("give {}", voters(step)),
        Step::TakeVote { leads: true, .. } => format!("take {} with the leader", voters(step)),
        Step::TakeVote { .. } => format!("take {}", voters(step)),
        Step::StopMember { myid, .. } => format!("stop {myid}"),
        Step::SetObservers { myids } => format!("observers {myids:?}"),
        Step::GrowByOwner { members, .. } => format!("grow to {members}"),
        Step::ShrinkByOwner { members, .. } => format!("shrink to {members}"),
        Step::DeleteVolume { claim } => format!("delete {claim}"),
        Step::DeleteObject { object, .. } => format!("end {} {}", object.kind, object.name),
        Step::RemoveFinalizer { finalizer, .. } => format!("without {finalizer}"),
        Step::DeleteAuxiliary { secret: true } => "beside and secret".to_owned(),
        Step::DeleteAuxiliary { secret: false } => "beside".to_owned(),
        Step::WriteObjects { count } => format!("write {count}"),
        Step::AwaitServing { voters } => format!("await {voters}"),
        Step::WritePodTemplate { object } => format!("template in {}", object.title()),
        Step::AwaitPods { object } => format!("pods of {}", object.title()),
        Step::WriteSettings { object } => format!("settings in {}", object.title()),
        Step::Watch { .. } => "watch".to_owned(),
        Step::StopAll { object, members } => format!("stop {members} of {object}"),
        Step::StartAll { object, members } => format!("start {members} of {object}"),
        Step::WriteImage { image, .. } => format!("image {image}"),
        Step::AwaitRollout { version, .. } => format!("rollout {version}"),
        Step::RestoreImage { image, .. } => format!("back to {image}"),
        Step::ClearUpgrade { object, .. } => format!("clear {object}"),
        Step::RestoreTemplate { revision, .. } => format!("template {revision}"),
        Step::RestoreSettings { changes, .. } => format!("{} settings back", changes.len()),
        Step::ReplacePods { pods } => format!("replace {} pods", pods.len()),
        Step::SaveTenants { .. } => "save tenants".into(),
        Step::Data(step) => format!("{step:?}"),
        Step::SaveMemberData { myid, .. } => format!("save {myid}"),
        Step::ReplaceMember { lost } => format!("replace {}", lost.myid),
        Step::ExpandClaims { claims, .. } => format!("expand {} claims", claims.len()),
        Step::TryChange { myid, .. }
        | Step::TrySettings { myid, .. }
        | Step::TryWhileStopped { myid, .. } => format!("try on {myid}"),
        Step::RecoverMembers { pods } => format!("recover {} pods", pods.len()),
        Step::RecreateStatefulSet { .. } => "recreate".into(),
        Step::AwaitDeployment { .. } | Step::AwaitSettings { .. } => "await deployment".into(),
        Step::Adoption(step) => serde_json::json!(step)["phase"].as_str().unwrap().into(),
        Step::Security(step) => serde_json::json!(step)["phase"].as_str().unwrap().into(),
        Step::Restore(step) => serde_json::json!(step)["phase"].as_str().unwrap().into(),
        Step::TriggerRestart { trigger, .. } => format!("trigger {}", trigger.object()),
        Step::AwaitRestart { object, pods } => format!("await {} of {object}", pods.len()),
    }
}
