use menagerie_model::rehearsal::RehearsalStage;

use crate::rehearsal::RehearsalMessages;

pub const REHEARSAL: RehearsalMessages = RehearsalMessages {
    title: "恢复演练",
    hint: "恢复到临时集群，随后将其删除",
    none_yet: "还没有经过验证的恢复。",
    last_proven: "最近验证的恢复",
    proven: "已验证",
    proof: |point, duration| format!("{} 的数据已恢复，用时 {duration}，与备份一致。", point.format_utc()),
    stage: |stage| match stage {
        RehearsalStage::Create => Some("正在创建临时集群。"),
        RehearsalStage::Restore => Some("正在恢复到临时集群。"),
        RehearsalStage::Remove => Some("正在删除临时集群。"),
        RehearsalStage::Ended => None,
    },
    failed: "恢复未通过验证。",
    details: "详情",
    leftovers: |name| format!("{name} 或它的卷中可能仍有数据副本。请将两者删除。"),
    form_title: "演练恢复",
    schedule: |schedule| {
        format!("每 {} 天一次，使用 {} 的权限。下一次：{}。", schedule.every_days, schedule.set_by, schedule.due_at.format_utc())
    },
    no_schedule: "未设置计划。",
    interval_hint: "1 到 365。留空表示不定期演练。",
    namespace_hint: "临时集群所在的命名空间。它的管理员和操作员可以读取数据副本。",
    save: "保存演练计划",
    start: "立即演练",
};
