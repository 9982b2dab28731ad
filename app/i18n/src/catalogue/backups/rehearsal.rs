use crate::backups::rehearsal::RehearsalMessages;

pub const REHEARSAL: RehearsalMessages = RehearsalMessages {
    title: text!("Rehearsals", "恢复演练"),
    hint: text!(
        "A restore into a temporary ensemble, which is then removed",
        "恢复到临时集群，随后将其删除"
    ),
    none_yet: text!("No restore has been proven yet.", "还没有经过验证的恢复。"),
    proven: text!("Proven", "已验证"),
    proof: |point, duration| {
        message!(
            "The data of {} was restored in {duration}, and equal to the backup.",
            "{} 的数据已恢复，用时 {duration}，与备份一致。",
            point.format_utc()
        )
    },
    follow: text!("Follow the operation", "查看操作进度"),
    failed: text!("The restore wasn't proven.", "恢复未通过验证。"),
    details: text!("Details", "详情"),
    leftovers: |name| {
        message!(
            "A copy of the data may remain in {name} or its volume. Delete both.",
            "{name} 或它的卷中可能仍有数据副本。请将两者删除。"
        )
    },
    form_title: text!("Rehearse a restore", "演练恢复"),
    schedule: |schedule| {
        let days = schedule.every_days;
        plural!(
            days,
            [
                "Every day, with the permissions of {}. The next is due at {}.",
                "Every {days} days, with the permissions of {}. The next is due at {}."
            ],
            ["每 {days} 天一次，使用 {} 的权限。下一次：{}。"],
            schedule.set_by,
            schedule.due_at.format_utc()
        )
    },
    no_schedule: text!("Not scheduled.", "未设置计划。"),
    interval_hint: text!(
        "1 to 365. Leave it empty for no schedule.",
        "1 到 365。留空表示不定期演练。"
    ),
    namespace_hint: text!(
        "For the temporary ensemble. Its administrators and operators can read the copy.",
        "临时集群所在的命名空间。它的管理员和操作员可以读取数据副本。"
    ),
    save: text!("Save rehearsal schedule", "保存演练计划"),
    start: text!("Rehearse now", "立即演练"),
};
