//! The requests that wait to change the ensemble.

use leptos::prelude::*;
use menagerie_routes as routes;
use menagerie_view::ensemble::page::WaitingRequest;

use super::PageState;
use crate::{
    adaptations::reactive,
    i18n::{language, messages},
    ui::{Note, Shape},
};

/// The others are only counted, so that the verdict stays on the first screen.
const MAX_SHOWN: usize = 2;

#[component]
pub fn WaitingRequests(state: PageState) -> impl IntoView {
    let waiting =
        Memo::new(move |_| state.with(|page| (page.status.name.clone(), page.requests.clone())));
    reactive(move || {
        let (name, requests) = waiting.get();
        let more = requests.len().saturating_sub(MAX_SHOWN) as u64;
        let href = routes::changes(Some(&name), &Default::default()).to_string();
        let more = (more > 0).then(|| {
            view! {
                <p>
                    <a href=href>{(messages().ensemble.more_requests)(more)}</a>
                </p>
            }
        });
        (requests.into_iter().take(MAX_SHOWN).map(note).collect_view(), more)
    })
}

fn note(request: WaitingRequest) -> impl IntoView {
    let text = &messages().ensemble;
    let href = routes::request(&request.id).to_string();
    let label = if request.is_for_viewer { text.decide_request } else { text.open_request };
    let action = move || {
        view! {
            <a class="btn s" href=href.clone()>
                {label}
            </a>
        }
    };
    let shape = if request.is_pending { Shape::Warn } else { Shape::Wait };
    let title = if request.is_pending { text.pending_request } else { text.scheduled_request };
    let detail = (text.request)(language().select(&request.titles).as_str(), &request.requested_by);
    view! { <Note shape title detail action /> }
}
