use menagerie_model::{
    actions::intent::Intent,
    operations::ControlRequest,
    plan::PlanVerdict,
    requests::bulk::{BulkChange, ItemState},
    self_service::request_state::RequestState,
};

use super::{count, time::TIME};
use crate::bulk::BulkMessages;

pub const BULK: BulkMessages = BulkMessages {
    title: "批量变更",
    ensembles: "集群",
    in_order: "按开始顺序排列",
    ensembles_hint: "每行一个 cluster/namespace/name，最多 100 个。第一个是金丝雀，它成功之后其余集群才会开始。",
    settings_hint: "留空则保留各集群的现有值，填写“default”可恢复默认值。成员会被重启。",
    concurrency_hint: "金丝雀之后同时变更的集群数，1 到 10。",
    change_form: "返回",
    leave_out_blocked: "排除被阻止的集群",
    canary: "金丝雀",
    left_out: "已跳过",
    unchanged: "它已经是此版本或已有这些配置。",
    unavailable: "无法生成计划",
    full_plan: "完整计划",
    progress: "进度",
    controls: "剩余的集群",
    controls_hint: "暂停和中止只会阻止后续集群开始。正在运行的操作有自己的按钮。",
    aborted: "已中止",
    aborted_by: "中止人",
    change,
    verdict: |verdict| match verdict {
        PlanVerdict::Allowed => "检查全部通过",
        PlanVerdict::Warned => "有警告",
        PlanVerdict::Blocked => "被阻止",
    },
    order,
    estimate: |ms| format!("如果无需等待，用时{}。", (TIME.about)(ms)),
    done: |done, all| format!("已完成 {done} 个，共 {all} 个"),
    state: |state| match state {
        ItemState::Waiting => "等待中",
        ItemState::Running => "运行中",
        ItemState::Paused => "已暂停",
        ItemState::Succeeded => "成功",
        ItemState::Unchanged => "无需变更",
        ItemState::Failed => "失败",
        ItemState::Outdated => "已失效",
        ItemState::Cancelled => "未开始",
    },
    control: |control| match control {
        ControlRequest::Pause => "暂停",
        ControlRequest::Continue => "继续",
        ControlRequest::Abort => "中止",
    },
    outlook,
};

fn change(bulk: &BulkChange) -> String {
    let ensembles = count(bulk.items.len() as u64, "个集群");
    match bulk.items.first().map(|item| &item.intent) {
        Some(Intent::Upgrade { version, .. }) => format!("将 {ensembles}升级到 {version}"),
        _ => format!("{} {ensembles}", (super::PAGES.plan.action_title)(bulk.action)),
    }
}

fn order(concurrency: u16) -> String {
    format!("先变更金丝雀，之后每次 {concurrency} 个。一旦失败，其余集群不再开始。")
}

fn outlook(bulk: &BulkChange, state: RequestState) -> Option<String> {
    if let Some(item) = bulk.failure() {
        return Some(format!("变更在 {} 处停止。已完成的集群保留变更，其余集群不再开始。", item.ensemble));
    }
    let has_started = bulk.items.iter().any(|item| item.operation.is_some());
    Some(match (state, &bulk.paused) {
        _ if has_started && bulk.count(ItemState::Cancelled) > 0 => "已开始的集群保留变更，其余集群保持原样。".into(),
        (RequestState::Started, Some(pause)) => format!("已被 {} 暂停。继续之前，其余集群不会开始。", pause.by),
        (RequestState::Started, _) if bulk.count(ItemState::Paused) > 0 => "有一个操作已暂停，请在其页面上继续或中止。".into(),
        (RequestState::Started, _) => order(bulk.concurrency),
        _ => return None,
    })
}
