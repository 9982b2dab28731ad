//! The steps and facts of a rehearsal.

use menagerie_model::actions::data::rehearsals::{RehearsalFact, RehearsalStep};

pub const fn step(step: RehearsalStep) -> &'static str {
    match step {
        RehearsalStep::Create => text!("Create the temporary ensemble", "创建临时集群"),
        RehearsalStep::Restore => text!("Restore into it, and compare", "恢复到临时集群并比对"),
        RehearsalStep::Remove => text!("Delete it with its volume", "删除临时集群及其卷"),
    }
}

pub const fn step_note(step: RehearsalStep) -> &'static str {
    match step {
        RehearsalStep::Create | RehearsalStep::Restore => text!(
            "After a failure or an abort, it ends only once the temporary ensemble is removed.",
            "失败或中止后，要等临时集群删除完毕才会结束。"
        ),
        RehearsalStep::Remove => text!(
            "It is retried until the ensemble is gone, because that holds a copy of the data.",
            "临时集群中存有数据副本，因此会一直重试直到删除成功。"
        ),
    }
}

pub fn guard(fact: &RehearsalFact) -> String {
    let RehearsalFact::Copy { target, account } = fact;
    message!(
        "The newest backup is restored into {target}, with the permissions of {account}.",
        "以 {account} 的权限把最新备份恢复到 {target}。"
    )
}
