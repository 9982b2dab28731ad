//! The public status page, which shows an ensemble's availability to anyone who has the link. It is
//! rendered only on the server.

use leptos::prelude::*;
use menagerie_i18n::Explained;
use menagerie_model::error::AppError;
use menagerie_view::ensemble::status_link::{Availability, StatusDay, StatusPage};

use crate::{
    components::{EnsembleTitle, PageTitle},
    i18n::messages,
    ui::{ErrorPage, Mark, Shape},
};

/// The status page. Its request handler resolves the link and puts the result into the context.
#[component]
pub fn Status() -> impl IntoView {
    let text = &messages().status;
    let body = match use_context::<Result<StatusPage, AppError>>() {
        Some(Ok(page)) => status_card(page).into_any(),
        other => {
            let Explained { title, detail } =
                if other.is_some_and(|error| error != Err(AppError::NoPage)) {
                    text.unavailable
                } else {
                    text.link_expired
                };
            view! {
                <ErrorPage title detail>
                    ""
                </ErrorPage>
            }
            .into_any()
        }
    };
    view! {
        <PageTitle text=text.title />
        <main class="login status-page" id="main">
            {body}
        </main>
    }
}

fn status_card(page: StatusPage) -> impl IntoView {
    let text = &messages().status;
    let outages: Vec<_> = page
        .days
        .iter()
        .rev()
        .filter(|day| day.down_ms > 0)
        .map(|day| view! { <li>{describe_day(day)}</li> })
        .collect();
    let days = page.days.iter().map(|day| {
        view! {
            <li data-s=shape(day.worst).into_str() title=describe_day(day)>
                <span class="vh">{describe_day(day)}</span>
            </li>
        }
    });
    let first_day = page.days.first().map(|day| day.day.to_datetime().date().to_string());
    view! {
        <section class="card panel">
            <h1>
                <EnsembleTitle name=page.ensemble.clone() />
            </h1>
            <p class="now" data-s=shape(page.state).into_str()>
                <Mark shape=shape(page.state) />
                {(text.state)(page.state)}
            </p>
            <h2>{text.days}</h2>
            <div>
                <ol class="days">{days.collect_view()}</ol>
                <p class="row dim small" aria-hidden="true">
                    {first_day}
                    <span class="end">{text.today}</span>
                </p>
            </div>
            {outages.is_empty().then(|| view! { <p class="soft">{text.no_outage}</p> })}
            {(!outages.is_empty()).then(|| view! { <ul>{outages}</ul> })}
        </section>
        <footer class="dim small">{(text.as_of)(&page.now.format_utc())}</footer>
    }
}

fn describe_day(day: &StatusDay) -> String {
    let text = messages();
    let status = if day.down_ms > 0 {
        (text.status.down_for)(&(text.time.duration)(day.down_ms))
    } else {
        (text.status.state)(day.worst).into()
    };
    format!("{} · {status}", day.day.to_datetime().date())
}

const fn shape(state: Availability) -> Shape {
    match state {
        Availability::Available => Shape::Ok,
        Availability::Unavailable => Shape::Down,
        Availability::InMaintenance => Shape::Busy,
        Availability::Unknown => Shape::Unknown,
    }
}
