//! URLs for signing in and out, and for choosing a language.

use menagerie_model::error::AppError;

use super::{Href, encode_segment, query};

/// Links to the sign-in page, which afterwards redirects to the local path `next`.
pub fn login(next: &str) -> Href {
    let next = if matches!(next, "" | "/") {
        String::new()
    } else {
        format!("?{}", query::encode_pairs(&[("next", next.to_owned())]))
    };
    Href(format!("/login{next}"))
}

/// Links to the step of the sign-in that replaces a password which someone else has set.
pub fn choose_password(name: &str, next: &str) -> Href {
    let params =
        [("step", "password".to_owned()), ("name", name.to_owned()), ("next", next.to_owned())];
    Href(format!("/login?{}", query::encode_pairs(&params)))
}

/// Links to the start of the OIDC sign-in, which afterwards redirects to `next`.
pub fn login_oidc(next: &str) -> Href {
    Href(login(next).0.replacen("/login", "/login/company", 1))
}

/// Links to the sign-in page shown after an OIDC user has signed out of Menagerie.
pub fn login_after_oidc_logout() -> Href {
    Href("/login?left=company".into())
}

/// Returns the URL that also ends the session at the identity provider.
pub fn logout_oidc() -> Href {
    Href("/login/company/leave".into())
}

/// Links to the sign-in page that creates the first administrator.
pub fn login_setup(secret: &str) -> Href {
    Href(format!("/login?{}", query::encode_pairs(&[("first", secret.to_owned())])))
}

/// Returns a one-time sign-in link.
pub fn login_link(secret: &str) -> Href {
    Href(format!("/enter/{}", encode_segment(secret)))
}

/// Links to the sign-in page after a failure. Carries the entered name, but never the password.
pub fn login_retry(next: &str, setup_secret: &str, problem: &AppError, name: &str) -> String {
    let params =
        [("name", name), ("first", setup_secret)].into_iter().filter(|(_, text)| !text.is_empty());
    let params: Vec<_> = params.map(|(key, text)| (key, text.to_owned())).collect();
    let page = login(next).with_problem(problem, "");
    if params.is_empty() { page } else { format!("{page}&{}", query::encode_pairs(&params)) }
}

/// Returns the form target that selects a language.
pub fn language() -> Href {
    Href("/language".into())
}

/// Returns the form target that ends the session.
pub fn logout() -> Href {
    Href("/logout".into())
}
