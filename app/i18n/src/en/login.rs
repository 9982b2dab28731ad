use super::super::login::Login;

pub const LOGIN: Login = Login {
    title: "Sign in",
    name: "Name",
    password: "Password",
    submit: "Sign in",
    first: ["Create the first administrator", "Password, at least 12 characters", "Create and sign in"],
    company: |name| format!("Sign in with {name}"),
    or: "or",
    left: |name| format!("You are signed out of Menagerie. {name} may still have you signed in."),
    leave: |name| format!("Sign out of {name}"),
    recorded: "Sign-ins and refusals are recorded.",
    version: |version| format!("Menagerie {version}"),
};
