use super::super::login::LoginMessages;

pub const LOGIN: LoginMessages = LoginMessages {
    title: "登录",
    name: "用户名",
    password: "密码",
    submit: "登录",
    first_admin: ["创建首位管理员", "密码，至少 12 个字符", "创建并登录"],
    oidc_sign_in: |name| format!("使用 {name} 登录"),
    or: "或",
    signed_out: |name| format!("已退出 Menagerie。你在 {name} 可能仍处于登录状态。"),
    oidc_sign_out: |name| format!("退出 {name}"),
    audit_note: "登录和被拒绝的尝试都会记录在案。",
    version: |version| format!("Menagerie {version}"),
};
