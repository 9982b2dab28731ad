//! The sign-in page, a plain form. An error comes back in the URL, but the password never does.

use leptos::prelude::*;
use menagerie_i18n::{Explained, access::login::SignInLabels};
use menagerie_routes as routes;
use menagerie_routes::FormError;

use super::password::password_form;
use crate::{
    adaptations::erased,
    components::PageTitle,
    i18n::{messages, punctuation},
    layout::{Brand, LanguageSwitch},
    state::{oidc_name, use_form_error},
    ui::FormErrorNote,
};

#[component]
pub fn Login() -> impl IntoView {
    let text = &messages().login;
    let form_error = use_form_error();
    if form_error.with_untracked(|error| error.step == "password") {
        return new_password_step(form_error.get_untracked());
    }
    let aria_invalid = move || {
        form_error.with(|error| error.problem.starts_with("sign_in_refused")).then_some("true")
    };
    let is_setup = form_error.with_untracked(|error| !error.setup_secret.is_empty());
    let SignInLabels { title, password, submit } = if is_setup {
        text.first_admin
    } else {
        SignInLabels { title: text.title, password: text.password, submit: text.submit }
    };
    let has_oidc = !is_setup && oidc_name().is_some();
    let autocomplete = if is_setup { "new-password" } else { "current-password" };
    erased(view! {
        <PageTitle text=text.title />
        <main class="login" id="main">
            <section class="card panel">
                <Brand />
                <h1>{title}</h1>
                {move || view! { <FormErrorNote error=form_error.get() /> }}
                {move || oidc_logout_note(&form_error.get())}
                {has_oidc
                    .then(|| {
                        oidc_name()
                            .map(|name| {
                                view! {
                                    // The server redirects this URL to the identity provider, so
                                    // the router must not handle it.
                                    <a
                                        class="btn primary"
                                        rel="external"
                                        href=move || {
                                            routes::login_oidc(
                                                    &form_error.with(|error| error.next.clone()),
                                                )
                                                .to_string()
                                        }
                                    >
                                        {(text.oidc_sign_in)(&name)}
                                    </a>
                                    <span class="or">{text.or}</span>
                                }
                            })
                    })}
                <form class="stack" method="post" action=routes::login("").to_string()>
                    <input
                        type="hidden"
                        name="next"
                        value=move || form_error.with(|error| error.next.clone())
                    />
                    <input
                        type="hidden"
                        name="first"
                        value=move || form_error.with(|error| error.setup_secret.clone())
                    />
                    <div class="field">
                        <label for="name">{text.name}</label>
                        <input
                            class="in"
                            id="name"
                            name="name"
                            autocomplete="username"
                            required=""
                            value=move || form_error.with(|error| error.name.clone())
                        />
                    </div>
                    <div class="field">
                        <label for="password">{password}</label>
                        <input
                            class="in"
                            id="password"
                            name="password"
                            type="password"
                            autocomplete=autocomplete
                            required=""
                            aria-invalid=aria_invalid
                        />
                    </div>
                    <button class="btn" class:primary=!has_oidc>
                        {submit}
                    </button>
                </form>
                <p class="dim small">{text.audit_note}</p>
            </section>
            <footer class="row dim small">
                {(text.version)(env!("CARGO_PKG_VERSION"))} <LanguageSwitch />
            </footer>
        </main>
    })
}

fn new_password_step(error: FormError) -> AnyView {
    let text = &messages().login;
    let Explained { title, detail } = text.choose_password;
    let form = password_form(Some((error.name.clone(), error.next.clone())));
    erased(view! {
        <PageTitle text=title />
        <main class="login" id="main">
            <section class="card panel">
                <Brand />
                <h1>{title}</h1>
                <p class="soft">{detail}</p>
                <FormErrorNote error />
                {form}
                <form method="post" action=routes::logout().to_string()>
                    <button class="btn plain">{messages().shell.sign_out}</button>
                </form>
            </section>
            <footer class="row dim small">
                {(text.version)(env!("CARGO_PKG_VERSION"))} <LanguageSwitch />
            </footer>
        </main>
    })
}

/// Offers to sign out of the identity provider too. Its session outlives Menagerie's, so the
/// browser's next user could sign in with it.
fn oidc_logout_note(form_error: &FormError) -> Option<impl IntoView + use<>> {
    let text = &messages().login;
    if form_error.signed_out_of.is_empty() {
        return None;
    }
    let name = oidc_name()?;
    let logout_url = routes::logout_oidc().to_string();
    Some(view! {
        <p class="soft" role="status">
            {(text.signed_out)(&name)}
            {punctuation().space}
            <a rel="external" href=logout_url>
                {(text.oidc_sign_out)(&name)}
            </a>
        </p>
    })
}
