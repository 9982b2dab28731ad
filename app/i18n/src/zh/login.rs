use super::super::login::Login;

pub const LOGIN: Login = Login {
    title: "登录",
    name: "用户名",
    password: "密码",
    submit: "登录",
    first: ["创建首位管理员", "密码，至少 12 个字符", "创建并登录"],
    company: |name| format!("使用 {name} 登录"),
    or: "或",
    left: |name| format!("已退出 Menagerie。你在 {name} 可能仍处于登录状态。"),
    leave: |name| format!("退出 {name}"),
    recorded: "登录和被拒绝的尝试都会记录在案。",
    version: |version| format!("Menagerie {version}"),
};
