//! The steps and facts of the operations that change znodes.

use menagerie_model::{
    actions::data::znodes::{ZnodeFact, ZnodeIntent, ZnodeStep},
    znodes::{ZnodePath, change::ClearFilter, escape_invisible},
};

use super::super::super::{COMMA, time::TIME, znodes::change::no_undo};
use crate::number::thousands;

pub fn selected_path(intent: &ZnodeIntent) -> Option<String> {
    intent.path.as_ref().map(shown)
}

fn shown(path: &ZnodePath) -> String {
    escape_invisible(path.as_str()).to_string()
}

pub const fn step(step: ZnodeStep) -> &'static str {
    match step {
        ZnodeStep::Prepare => text!("Read and check the znodes", "读取并检查 znode"),
        ZnodeStep::Write => text!("Change the znodes", "修改 znode"),
        ZnodeStep::Finish => text!("Carry over counters and versions", "沿用计数器和版本"),
    }
}

pub const fn step_note(step: ZnodeStep) -> &'static str {
    match step {
        ZnodeStep::Prepare => text!(
            "Nothing changes yet. The writes are stored first, with their undo.",
            "此时尚未做任何修改。会先保存各项写入及其撤销数据。"
        ),
        ZnodeStep::Write => text!(
            "It slows down for the ensemble's clients, and never overwrites what they have \
             changed.",
            "会为集群的客户端让路，且绝不覆盖它们所做的修改。"
        ),
        ZnodeStep::Finish => text!(
            "New sequential children then continue their parent's numbers.",
            "之后新建的顺序子节点将延续父节点的编号。"
        ),
    }
}

pub fn guard(fact: &ZnodeFact) -> String {
    match fact {
        ZnodeFact::Destination { path } => {
            message!("The destination is {}.", "目标为 {}。", shown(path))
        }
        ZnodeFact::Acl { entries } => {
            let entries = entries.join(COMMA);
            message!("The new ACL is {}.", "新的 ACL 为 {}。", escape_invisible(&entries))
        }
        ZnodeFact::Filter(filter) => message!(
            "A child goes only if {}.",
            "只有满足以下条件的子节点才会被删除：{}。",
            conditions(filter).join(text!(", and ", "，且"))
        ),
        ZnodeFact::Counts { created, changed, deleted, is_partial } => {
            let at_least = if *is_partial { text!("At least ", "至少") } else { "" };
            message!(
                "{at_least}{} znodes are created, {} changed and {} deleted.",
                "{at_least}创建 {} 个、修改 {} 个、删除 {} 个 znode。",
                thousands(*created),
                thousands(*changed),
                thousands(*deleted)
            )
        }
        ZnodeFact::First { paths } => {
            let paths: Vec<String> = paths.iter().map(shown).collect();
            message!("The first are {}.", "最先处理的是 {}。", paths.join(COMMA))
        }
        ZnodeFact::Undo { missing: None } => {
            message!("It can be undone for 30 days.", "30 天内可以撤销。")
        }
        ZnodeFact::Undo { missing: Some(_) } => message!("It can't be undone.", "此操作无法撤销。"),
    }
}

pub fn guard_note(fact: &ZnodeFact) -> Option<String> {
    match fact {
        ZnodeFact::Undo { missing: Some(reason) } => Some(no_undo(*reason).into()),
        ZnodeFact::Counts { .. } => Some(message!(
            "These are the present figures. The selection is read again at the start.",
            "这是当前的数字。开始时会重新读取所选内容。"
        )),
        _ => None,
    }
}

fn conditions(filter: &ClearFilter) -> Vec<String> {
    let mut conditions = Vec::new();
    if let Some(seconds) = filter.older_than_s {
        let age = (TIME.duration)(u64::from(seconds) * 1_000);
        conditions
            .push(message!("nothing in it was written for {age}", "其中内容已有 {age}未被写入"));
    }
    if filter.no_children {
        conditions.push(message!("it has no children", "没有子节点"));
    }
    if filter.no_data {
        conditions.push(message!("it has no data", "没有数据"));
    }
    if let Some(pattern) = &filter.name_pattern {
        conditions.push(message!("its name matches {}", "名称匹配 {}", escape_invisible(pattern)));
    }
    if filter.keep_newest > 0 {
        let kept = thousands(filter.keep_newest.into());
        conditions.push(message!("it isn't among the newest {kept}", "不在最新的 {kept} 个之内"));
    }
    conditions
}
