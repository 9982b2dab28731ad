use menagerie_model::{
    actions::intent::Intent,
    operations::ControlRequest,
    plan::PlanVerdict,
    requests::bulk::{BulkChange, ItemState},
    self_service::request_state::RequestState,
};

use super::super::{count, time::TIME};
use crate::requests::bulk::BulkMessages;

pub const BULK: BulkMessages = BulkMessages {
    title: text!("Bulk change", "批量变更"),
    ensembles: text!("Ensembles", "集群"),
    in_order: text!("in the order in which they start", "按开始顺序排列"),
    ensembles_hint: text!(
        "One cluster/namespace/name per line, at most 100. The first is the canary: the others \
         start once it has succeeded.",
        "每行一个 cluster/namespace/name，最多 100 个。第一个是金丝雀，它成功之后其余集群才会开始。"
    ),
    settings_hint: text!(
        "An empty field keeps each ensemble's value. Enter “default” to restore the default. The \
         members are restarted.",
        "留空则保留各集群的现有值，填写“default”可恢复默认值。成员会被重启。"
    ),
    concurrency_hint: text!(
        "How many ensembles change at once after the canary, from 1 to 10.",
        "金丝雀之后同时变更的集群数，1 到 10。"
    ),
    change_form: text!("Back", "返回"),
    leave_out_blocked: text!("Leave out the blocked ensembles", "排除被阻止的集群"),
    canary: text!("canary", "金丝雀"),
    left_out: text!("Left out", "已跳过"),
    unchanged: text!(
        "It has this version or these settings already.",
        "它已经是此版本或已有这些配置。"
    ),
    unavailable: text!("Can't be planned", "无法生成计划"),
    full_plan: text!("Full plan", "完整计划"),
    progress: text!("Progress", "进度"),
    controls: text!("Remaining ensembles", "剩余的集群"),
    controls_hint: text!(
        "Pausing and aborting only hold back further starts. A running operation has its own \
         buttons.",
        "暂停和中止只会阻止后续集群开始。正在运行的操作有自己的按钮。"
    ),
    aborted: text!("Aborted", "已中止"),
    aborting: text!("Aborting", "中止中"),
    aborted_by: text!("Aborted by", "中止人"),
    change,
    verdict: |verdict| match verdict {
        PlanVerdict::Allowed => text!("All checks passed", "检查全部通过"),
        PlanVerdict::Warned => text!("Has warnings", "有警告"),
        PlanVerdict::Blocked => text!("Blocked", "被阻止"),
    },
    order,
    estimate: |ms| {
        message!(
            "It takes {} if no ensemble has to wait.",
            "如果无需等待，用时{}。",
            (TIME.about)(ms)
        )
    },
    done: |done, all| message!("{done} of {all} done", "已完成 {done} 个，共 {all} 个"),
    state: |state| match state {
        ItemState::Waiting => text!("Waiting", "等待中"),
        ItemState::Running => text!("Running", "运行中"),
        ItemState::Paused => text!("Paused", "已暂停"),
        ItemState::Succeeded => text!("Succeeded", "成功"),
        ItemState::Unchanged => text!("Already up to date", "无需变更"),
        ItemState::Failed => text!("Failed", "失败"),
        ItemState::Outdated => text!("Outdated", "已失效"),
        ItemState::Cancelled => text!("Not started", "未开始"),
    },
    control: |control| match control {
        ControlRequest::Pause => text!("Pause", "暂停"),
        ControlRequest::Continue => text!("Continue", "继续"),
        ControlRequest::Abort => text!("Abort", "中止"),
    },
    outlook,
};

fn change(bulk: &BulkChange) -> String {
    let ensembles = count::ensembles(bulk.items.len() as u64);
    match bulk.items.first().map(|item| &item.intent) {
        Some(Intent::Upgrade { version, .. }) => {
            message!("Upgrade {ensembles} to {version}", "将 {ensembles}升级到 {version}")
        }
        _ => format!("{} {ensembles}", (super::super::PAGES.plan.action_title)(bulk.action)),
    }
}

fn order(concurrency: u16) -> String {
    message!(
        "The canary goes first, then {concurrency} at a time. The first failure stops the rest.",
        "先变更金丝雀，之后每次 {concurrency} 个。一旦失败，其余集群不再开始。"
    )
}

fn outlook(bulk: &BulkChange, state: RequestState) -> Option<String> {
    if let Some(item) = bulk.failure() {
        return Some(message!(
            "The change stopped at {}. Finished ensembles keep the change, and no others start.",
            "变更在 {} 处停止。已完成的集群保留变更，其余集群不再开始。",
            item.ensemble
        ));
    }
    let has_started = bulk.items.iter().any(|item| item.operation.is_some());
    Some(match (state, &bulk.paused) {
        _ if has_started && bulk.count(ItemState::Cancelled) > 0 => {
            message!(
                "Ensembles that had started keep the change. The others stay as they were.",
                "已开始的集群保留变更，其余集群保持原样。"
            )
        }
        (RequestState::Started, Some(pause)) => message!(
            "Paused by {}. No other ensemble starts until the change is continued.",
            "已被 {} 暂停。继续之前，其余集群不会开始。",
            pause.by
        ),
        (RequestState::Started, _) if bulk.count(ItemState::Paused) > 0 => {
            message!(
                "An operation is paused. Continue or abort it on its page.",
                "有一个操作已暂停，请在其页面上继续或中止。"
            )
        }
        (RequestState::Started, _) => order(bulk.concurrency),
        _ => return None,
    })
}
