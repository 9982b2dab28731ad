use super::super::login::LoginMessages;

pub const LOGIN: LoginMessages = LoginMessages {
    title: "Sign in",
    name: "Name",
    password: "Password",
    submit: "Sign in",
    first_admin: ["Create the first administrator", "Password, at least 12 characters", "Create and sign in"],
    oidc_sign_in: |name| format!("Sign in with {name}"),
    or: "or",
    signed_out: |name| format!("You are signed out of Menagerie. {name} may still have you signed in."),
    oidc_sign_out: |name| format!("Sign out of {name}"),
    audit_note: "Sign-ins and refusals are recorded.",
    version: |version| format!("Menagerie {version}"),
};
