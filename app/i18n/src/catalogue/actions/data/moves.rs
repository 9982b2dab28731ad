//! The steps and facts of a move's operations.

use menagerie_model::actions::data::moves::{MovePlanFact, MoveStep};

use super::super::super::moves;

pub const fn step(step: MoveStep) -> &'static str {
    match step {
        MoveStep::Rehearse => text!("Copy while the clients run", "在客户端运行期间复制"),
        MoveStep::Copy => text!("Copy and compare", "复制并比对"),
    }
}

pub const fn step_note(step: MoveStep) -> &'static str {
    match step {
        MoveStep::Rehearse => text!(
            "The source is only read. It takes several passes, and times the last ones.",
            "源集群只会被读取。复制分多轮进行，并对最后几轮计时。"
        ),
        MoveStep::Copy => text!(
            "The source is only read. It fails if a persistent znode changes there meanwhile.",
            "源集群只会被读取。如果期间源集群的持久 znode 发生变化，此步骤会失败。"
        ),
    }
}

pub fn guard(fact: &MovePlanFact) -> String {
    match fact {
        MovePlanFact::Source { source } => {
            message!("The znodes come from {source}.", "znode 来自 {source}。")
        }
        MovePlanFact::Method(method) => moves::method(*method).title,
        MovePlanFact::Check(fact) => moves::fact(fact).title,
    }
}

pub fn guard_note(fact: &MovePlanFact) -> Option<String> {
    let note = match fact {
        MovePlanFact::Source { .. } => return None,
        MovePlanFact::Method(method) => moves::method(*method).detail,
        MovePlanFact::Check(fact) => moves::fact(fact).detail,
    };
    (!note.is_empty()).then_some(note)
}
