use crate::roles::{RoleMessages, format_duration};

pub const ROLES: RoleMessages = RoleMessages {
    title: "你的角色",
    none: "你还没有角色。可以在下方申请，或联系管理员。",
    duration: |duration| format_duration(duration, ["天", "小时", "分钟"]),
    until: |at| format!("{} 到期", at.format_utc()),
    optional_duration_hint: "例如 2h 或 7d。留空表示长期有效。",
    request: "申请角色",
    request_detail: "由该范围的管理员批准或拒绝。时长从批准时开始计算。",
    duration_hint: "例如 30m、2h 或 7d，最长 365d。",
    reason_hint: "管理员可见，并记入审计日志。",
    submit: "提交角色申请",
    controlled_by: |names| format!("{} 可能知道你的密码或某个令牌", names.join("、")),
    controlled_detail: "你们不能互相批准申请。提交申请之前，请先修改他人为你设置的密码，再吊销此前创建的令牌和他人为你签发的令牌。",
    change_password: "修改密码",
    review_tokens: "查看令牌",
};
