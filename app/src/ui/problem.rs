//! Error pages and notices, with links that help the user to recover.

use leptos::prelude::*;
use menagerie_model::{Verb, error::AppError, fleet::FleetQuery};
use menagerie_routes as routes;
use menagerie_routes::Returned;

use super::{Note, Shape};
use crate::{i18n::words, state::use_ensemble_name};

/// Renders an error in place of a page. Redirects signed-out users to the sign-in page, which sends them back afterwards.
#[component]
pub fn Problem(error: AppError) -> impl IntoView {
    let w = &words().problem;
    let said = (w.of)(&error);
    let signed_out = error == AppError::SignedOut;
    if signed_out {
        to_sign_in();
    }
    // A 503 may clear up soon. Don't reload automatically if the server is unreachable, or the browser would show its own error page.
    let again = (error.status() == 503).then(|| view! { <Again by_itself=error != AppError::Unreachable/> });
    let why = match &error {
        AppError::Forbidden { verb } => Some(routes::why(*verb, "")),
        AppError::NoEnsemble { name } => Some(routes::why(Verb::View, &name.to_string())),
        _ => None,
    };
    let why = why.map(|href| view! { <a class="btn" href=href.to_string()>{words().access.why.open}</a> });
    let parent = if let AppError::NoZnode { path } = &error { path.parent() } else { None };
    let parent = parent.map(|parent| {
        let href = routes::znode(&use_ensemble_name().get_untracked(), parent.as_str());
        view! { <a class="btn primary" href=href.to_string()>{w.open_parent}</a> }
    });
    let (href, label) = match signed_out {
        true => (routes::login(""), w.sign_in),
        false => (routes::fleet(&FleetQuery::default()), words().shell.to_fleet),
    };
    view! {
        <Instead what=said.what so=said.so>
            {again}
            {parent}
            <a class="btn" href=href.to_string()>{label}</a>
            {why}
        </Instead>
    }
}

/// Reports that lazily loaded code didn't arrive: the server is down or now runs another version. A full reload helps in both cases.
#[component]
pub fn NotLoaded() -> impl IntoView {
    let w = &words().shell;
    view! {
        <Instead what=w.not_loaded so=w.not_loaded_so>
            <Again by_itself=false/>
            <a class="btn" rel="external" href=routes::fleet(&FleetQuery::default()).to_string()>{w.to_fleet}</a>
        </Instead>
    }
}

/// Renders a title and an explanation in place of a page. The children are recovery links.
#[component]
pub fn Instead(#[prop(into)] what: String, #[prop(into)] so: String, children: Children) -> impl IntoView {
    view! {
        <section class="panel" role="alert">
            <div class="void">
                <h1>{what}</h1>
                <p>{so}</p>
                <div class="row">{children()}</div>
            </div>
        </section>
    }
}

/// Renders a link that reloads the page. With `auto_reload` and scripts, the page also reloads after 10 seconds.
#[component]
pub fn Again(by_itself: bool) -> impl IntoView {
    #[cfg(feature = "hydrate")]
    Effect::new(move |_| {
        let reload = move || {
            // If the browser refuses, the link still works.
            let _ = window().location().reload();
        };
        if by_itself && let Ok(timer) = set_timeout_with_handle(reload, std::time::Duration::from_secs(10)) {
            on_cleanup(move || timer.clear());
        }
    });
    #[cfg(not(feature = "hydrate"))]
    let _ = by_itself;
    view! { <a class="btn primary" rel="external" href="">{words().shell.again}</a> }
}

#[cfg(feature = "ssr")]
fn to_sign_in() {
    let here = use_context::<http::request::Parts>().and_then(|parts| parts.uri.path_and_query().map(|p| p.to_string()));
    leptos_axum::redirect(&routes::login(&here.unwrap_or_default()).to_string());
}

#[cfg(not(feature = "ssr"))]
fn to_sign_in() {
    Effect::new(move |_| {
        let location = window().location();
        let here = format!("{}{}", location.pathname().unwrap_or_default(), location.search().unwrap_or_default());
        // If the browser refuses to navigate, the link on the page still works.
        let _ = location.set_href(&routes::login(routes::below_base(&here)).to_string());
    });
}

/// Shows why a form was rejected, above the page that submitted it.
#[component]
pub fn ReturnedProblem(returned: Returned) -> impl IntoView {
    let w = &words().problem;
    let said = (w.returned)(&returned)?;
    let operation = returned.operation().map(|id| routes::operation(&id).to_string());
    let act = operation.map(|href| ViewFn::from(move || view! { <a class="btn s" href=href.clone()>{w.see_operation}</a> }));
    Some(match act {
        Some(act) => view! { <Note shape=Shape::Down what=said.what so=said.so act/> }.into_any(),
        None => view! { <Note shape=Shape::Down what=said.what so=said.so/> }.into_any(),
    })
}
