//! The public status page, which shows an ensemble's availability to anyone who has the link. It is rendered only on the server.

use leptos::prelude::*;
use menagerie_model::{
    ensemble::status_link::{Availability, StatusDay, StatusPage},
    error::AppError,
};

use crate::{
    i18n::words,
    parts::{EnsembleTitle, PageTitle},
    ui::{Instead, Mark, Shape},
};

/// The status page. Its request handler resolves the link and puts the result into the context.
#[component]
pub fn Status() -> impl IntoView {
    let w = &words().status;
    let body = match use_context::<Result<StatusPage, AppError>>() {
        Some(Ok(page)) => known(page).into_any(),
        other => {
            let [what, so] = if other.is_some_and(|error| error != Err(AppError::NoPage)) { w.away } else { w.gone };
            view! { <Instead what so>""</Instead> }.into_any()
        }
    };
    view! { <PageTitle text=w.title/><main class="login status-page" id="main">{body}</main> }
}

fn known(page: StatusPage) -> impl IntoView {
    let w = &words().status;
    let outages: Vec<_> = page.days.iter().rev().filter(|day| day.down_ms > 0).map(|day| view! { <li>{said(day)}</li> }).collect();
    let days =
        page.days.iter().map(|day| view! { <li data-s=shape(day.worst).key() title=said(day)><span class="vh">{said(day)}</span></li> });
    let first = page.days.first().map(|day| day.day.to_datetime().date().to_string());
    view! {
        <section class="card panel">
            <h1><EnsembleTitle name=page.ensemble.clone()/></h1>
            <p class="now" data-s=shape(page.state).key()><Mark shape=shape(page.state)/>{(w.state)(page.state)}</p>
            <h2>{w.days}</h2>
            <div>
                <ol class="days">{days.collect_view()}</ol>
                <p class="row dim small" aria-hidden="true">{first}<span class="end">{w.today}</span></p>
            </div>
            {outages.is_empty().then(|| view! { <p class="soft">{w.no_outage}</p> })}
            {(!outages.is_empty()).then(|| view! { <ul>{outages}</ul> })}
        </section>
        <footer class="dim small">{(w.as_of)(&page.now.exact())}</footer>
    }
}

fn said(day: &StatusDay) -> String {
    let w = words();
    let how = if day.down_ms > 0 { (w.status.down_for)(&(w.time.took)(day.down_ms)) } else { (w.status.state)(day.worst).into() };
    format!("{} · {how}", day.day.to_datetime().date())
}

const fn shape(state: Availability) -> Shape {
    match state {
        Availability::Available => Shape::Ok,
        Availability::Unavailable => Shape::Down,
        Availability::Maintenance => Shape::Busy,
        Availability::Unknown => Shape::Unknown,
    }
}
