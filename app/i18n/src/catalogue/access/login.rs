use crate::{Explained, access::login::LoginMessages, access::login::SignInLabels};

pub const LOGIN: LoginMessages = LoginMessages {
    title: text!("Sign in", "登录"),
    name: text!("Name", "用户名"),
    password: text!("Password", "密码"),
    submit: text!("Sign in", "登录"),
    first_admin: SignInLabels {
        title: text!("Create the first administrator", "创建首位管理员"),
        password: text!("Password, at least 12 characters", "密码，至少 12 个字符"),
        submit: text!("Create and sign in", "创建并登录"),
    },
    choose_password: Explained {
        title: text!("Choose your own password", "设置你自己的密码"),
        detail: text!(
            "An administrator has seen the one that you were given.",
            "管理员见过你收到的那个密码。"
        ),
    },
    oidc_sign_in: |name| message!("Sign in with {name}", "使用 {name} 登录"),
    or: text!("or", "或"),
    signed_out: |name| {
        message!(
            "You are signed out of Menagerie. {name} may still have you signed in.",
            "已退出 Menagerie。你在 {name} 可能仍处于登录状态。"
        )
    },
    oidc_sign_out: |name| message!("Sign out of {name}", "退出 {name}"),
    audit_note: text!("Sign-ins and refusals are recorded.", "登录和被拒绝的尝试都会记录在案。"),
    version: |version| message!("Menagerie {version}", "Menagerie {version}"),
};
