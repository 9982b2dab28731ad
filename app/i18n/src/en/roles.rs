use crate::roles::{RoleMessages, format_duration};

pub const ROLES: RoleMessages = RoleMessages {
    title: "Your roles",
    none: "You have no role yet. Request one below, or ask an administrator.",
    duration: |duration| format_duration(duration, ["d", "h", "min"]),
    until: |at| format!("until {}", at.format_utc()),
    optional_duration_hint: "Such as 2h or 7d. Empty for a permanent role.",
    request: "Request a role",
    request_detail: "An administrator of the scope approves or declines it. The time runs from the approval.",
    duration_hint: "Such as 30m, 2h or 7d, up to 365d.",
    reason_hint: "Shown to the administrator and kept in the audit log.",
    submit: "Request role",
    controlled_by: |names| format!("Your password or one of your tokens may be known to {}", names.join(", ")),
    controlled_detail: "They can't approve your requests, and you can't approve theirs. Before you file one, change a password that was set for you, then revoke your older tokens and any that were issued for you.",
    change_password: "Change password",
    review_tokens: "Review tokens",
};
