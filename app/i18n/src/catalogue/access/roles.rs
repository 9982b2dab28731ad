use super::super::COMMA;
use crate::access::roles::{RoleMessages, format_duration};

pub const ROLES: RoleMessages = RoleMessages {
    title: text!("Your roles", "你的角色"),
    none: text!(
        "You have no role yet. Request one below, or ask an administrator.",
        "你还没有角色。可以在下方申请，或联系管理员。"
    ),
    duration: |duration| {
        format_duration(duration, [text!("d", "天"), text!("h", "小时"), text!("min", "分钟")])
    },
    until: |at| message!("until {}", "{} 到期", at.format_utc()),
    optional_duration_hint: text!(
        "Such as 2h or 7d. Empty for a permanent role.",
        "例如 2h 或 7d。留空表示长期有效。"
    ),
    request: text!("Request a role", "申请角色"),
    request_detail: text!(
        "An administrator of the scope approves or declines it. The time runs from the approval.",
        "由该范围的管理员批准或拒绝。时长从批准时开始计算。"
    ),
    duration_hint: text!("Such as 30m, 2h or 7d, up to 365d.", "例如 30m、2h 或 7d，最长 365d。"),
    reason_hint: text!(
        "Shown to the administrator and kept in the audit log.",
        "管理员可见，并记入审计日志。"
    ),
    submit: text!("Request role", "提交角色申请"),
    controlled_by: |names| {
        message!(
            "Your password or one of your tokens may be known to {}",
            "{} 可能知道你的密码或某个令牌",
            names.join(COMMA)
        )
    },
    controlled_detail: text!(
        "They can't approve your requests, and you can't approve theirs. Before you file one, \
         change a password that was set for you, then revoke your older tokens and any that were \
         issued for you.",
        "你们不能互相批准申请。提交申请之前，请先修改他人为你设置的密码，\
         再吊销此前创建的令牌和他人为你签发的令牌。"
    ),
    change_password: text!("Change password", "修改密码"),
    review_tokens: text!("Review tokens", "查看令牌"),
};
