//! Error pages and notices, with links that help the user to recover.

use leptos::prelude::*;
use menagerie_model::{Verb, error::AppError};
use menagerie_routes as routes;
use menagerie_routes::FormError;
use menagerie_view::fleet::FleetQuery;

use super::{Note, Shape};
use crate::{
    i18n::messages,
    state::{use_ensemble_name, use_frame},
};

/// Renders an error in place of a page. Redirects signed-out users to the sign-in page, which sends
/// them back afterwards.
#[component]
pub fn Problem(error: AppError) -> impl IntoView {
    let text = &messages().problem;
    let description = (text.describe)(&error);
    let is_signed_out = error == AppError::SignedOut;
    if is_signed_out {
        redirect_to_sign_in();
    }
    // A 503 may clear up soon. Don't reload automatically if the server is unreachable, or the
    // browser would show its own error page.
    let retry = (error.status() == 503 && error.operation().is_none())
        .then(|| view! { <RetryButton auto_reload=error != AppError::Unreachable /> });
    let access_link = match &error {
        AppError::Forbidden { verb } => Some(routes::explain_access(*verb, "")),
        AppError::NoEnsemble { name } => {
            Some(routes::explain_access(Verb::View, &name.to_string()))
        }
        _ => None,
    };
    let access_link = access_link.map(|href| {
        view! {
            <a class="btn" href=href.to_string()>
                {messages().access.permissions.open}
            </a>
        }
    });
    let parent = if let AppError::NoZnode { path } = &error { path.parent() } else { None };
    let parent = parent.map(|parent| {
        let href = routes::znode(&use_ensemble_name().get_untracked(), parent.as_str());
        view! {
            <a class="btn primary" href=href.to_string()>
                {text.open_parent}
            </a>
        }
    });
    let operation = error.operation().map(|id| routes::operation(id).to_string());
    let operation = operation.map(|href| {
        view! {
            <a class="btn primary" href=href>
                {text.see_operation}
            </a>
        }
    });
    let (href, label) = match is_signed_out {
        true => (routes::login(""), text.sign_in),
        false => (routes::fleet(&FleetQuery::default()), messages().shell.to_fleet),
    };
    view! {
        <ErrorPage title=description.message detail=description.advice>
            {retry}
            {parent}
            {operation}
            <a class="btn" href=href.to_string()>
                {label}
            </a>
            {access_link}
        </ErrorPage>
    }
}

/// Reports that lazily loaded code didn't arrive: the server is down or now runs another version. A
/// full reload helps in both cases.
#[component]
pub fn NotLoaded() -> impl IntoView {
    let text = &messages().shell;
    view! {
        <ErrorPage title=text.not_loaded detail=text.not_loaded_detail>
            <RetryButton auto_reload=false />
            <a class="btn" rel="external" href=routes::fleet(&FleetQuery::default()).to_string()>
                {text.to_fleet}
            </a>
        </ErrorPage>
    }
}

/// Renders a title and an explanation in place of a page. The children are recovery links.
#[component]
pub fn ErrorPage(
    #[prop(into)] title: String,
    #[prop(into)] detail: String,
    children: Children,
) -> impl IntoView {
    let heading = if use_frame().is_some() {
        view! { <h2>{title}</h2> }.into_any()
    } else {
        view! { <h1>{title}</h1> }.into_any()
    };
    view! {
        <section class="panel" role="alert">
            <div class="void">{heading} <p>{detail}</p> <div class="row">{children()}</div></div>
        </section>
    }
}

/// Renders a link that reloads the page. With `auto_reload` and scripts, the page also reloads
/// after 10 seconds.
#[component]
pub fn RetryButton(auto_reload: bool) -> impl IntoView {
    #[cfg(feature = "hydrate")]
    Effect::new(move |_| {
        let reload = move || {
            // If the browser refuses, the link still works.
            let _ = window().location().reload();
        };
        if auto_reload
            && let Ok(timer) = set_timeout_with_handle(reload, std::time::Duration::from_secs(10))
        {
            on_cleanup(move || timer.clear());
        }
    });
    #[cfg(not(feature = "hydrate"))]
    let _ = auto_reload;
    view! {
        <a class="btn primary" rel="external" href="">
            {messages().shell.retry}
        </a>
    }
}

#[cfg(feature = "ssr")]
fn redirect_to_sign_in() {
    let current_url = use_context::<http::request::Parts>()
        .and_then(|parts| parts.uri.path_and_query().map(|p| p.to_string()));
    leptos_axum::redirect(&routes::login(&current_url.unwrap_or_default()).to_string());
}

#[cfg(not(feature = "ssr"))]
fn redirect_to_sign_in() {
    Effect::new(move |_| {
        let location = window().location();
        let current_url = format!(
            "{}{}",
            location.pathname().unwrap_or_default(),
            location.search().unwrap_or_default()
        );
        // If the browser refuses to navigate, the link on the page still works.
        let _ = location.set_href(&routes::login(routes::strip_base(&current_url)).to_string());
    });
}

/// Shows why a form was rejected, above the page that submitted it.
#[component]
pub fn FormErrorNote(error: FormError) -> impl IntoView {
    let text = &messages().problem;
    let description = (text.form_error)(&error)?;
    let link = match error.operation() {
        Some(id) => Some((routes::operation(&id).to_string(), text.see_operation)),
        None => (error.problem == "forbidden")
            .then(|| (routes::own_roles().to_string(), messages().fleet.request_role)),
    };
    let action = link.map(|(href, label)| {
        ViewFn::from(move || {
            view! {
                <a class="btn s" href=href.clone()>
                    {label}
                </a>
            }
        })
    });
    let (title, detail) = (description.message, description.advice);
    Some(match action {
        Some(action) => view! { <Note shape=Shape::Down title detail action /> }.into_any(),
        None => view! { <Note shape=Shape::Down title detail /> }.into_any(),
    })
}
