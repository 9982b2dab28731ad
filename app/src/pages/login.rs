//! The sign-in page, a plain form. An error comes back in the URL, but the password never does.

use leptos::prelude::*;
use menagerie_routes as routes;
use menagerie_routes::Returned;

use crate::{
    i18n::words,
    layout::{Brand, LanguageSwitch},
    parts::PageTitle,
    state::{company, use_returned},
    ui::ReturnedProblem,
};

#[component]
pub fn Login() -> impl IntoView {
    let w = &words().login;
    let returned = use_returned();
    let wrong = move || returned.with(|r| r.problem.starts_with("sign_in_refused")).then_some("true");
    let is_first = returned.with_untracked(|r| !r.first.is_empty());
    let [title, password, submit] = if is_first { w.first } else { [w.title, w.password, w.submit] };
    let has_company = !is_first && company().is_some();
    let complete = if is_first { "new-password" } else { "current-password" };
    view! {
        <PageTitle text=w.title/>
        <main class="login" id="main">
            <section class="card panel">
                <Brand/>
                <h1>{title}</h1>
                {move || view! { <ReturnedProblem returned=returned.get()/> }}
                {move || left(&returned.get())}
                {has_company.then(|| company().map(|name| view! {
                    // The server redirects this URL to the identity provider, so the router must not handle it.
                    <a class="btn primary" rel="external" href=move || routes::login_company(&returned.with(|r| r.next.clone())).to_string()>{(w.company)(&name)}</a>
                    <span class="or">{w.or}</span>
                }))}
                <form class="stack" method="post" action=routes::login("").to_string()>
                    <input type="hidden" name="next" value=move || returned.with(|r| r.next.clone())/>
                    <input type="hidden" name="first" value=move || returned.with(|r| r.first.clone())/>
                    <div class="field">
                        <label for="name">{w.name}</label>
                        <input class="in" id="name" name="name" autocomplete="username" required="" value=move || returned.with(|r| r.name.clone())/>
                    </div>
                    <div class="field">
                        <label for="password">{password}</label>
                        <input class="in" id="password" name="password" type="password" autocomplete=complete required="" aria-invalid=wrong/>
                    </div>
                    <button class="btn" class:primary=!has_company>{submit}</button>
                </form>
                <p class="dim small">{w.recorded}</p>
            </section>
            <footer class="row dim small">{(w.version)(env!("CARGO_PKG_VERSION"))} <LanguageSwitch/></footer>
        </main>
    }
}

/// Offers to sign out of the identity provider too. Its session outlives Menagerie's, so the browser's next user could sign in with it.
fn left(returned: &Returned) -> Option<impl IntoView + use<>> {
    let (w, name) = (&words().login, company().filter(|_| !returned.left.is_empty())?);
    let leave = routes::leave_company().to_string();
    Some(view! { <p class="soft" role="status">{(w.left)(&name)} " " <a rel="external" href=leave>{(w.leave)(&name)}</a></p> })
}
