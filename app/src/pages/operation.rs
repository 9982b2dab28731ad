//! The operation page: what it is waiting for, its steps with their evidence, and who requested it and why. It updates live or, without
//! scripts, reloads while the operation is open.

mod details;
mod header;
mod steps;
mod verdict;

use leptos::prelude::*;
use menagerie_model::{live::LiveUpdate, operation::page::OperationPage};
use menagerie_routes as routes;

use self::{details::Details, header::Header, steps::Steps, verdict::Verdict};
use crate::{
    components::PageTitle,
    i18n::messages,
    server_fns,
    state::{subscribe, use_announcer, use_form_error, use_live, use_operation_id},
    ui::{FormErrorNote, Loaded},
};

/// The state that this page's components show.
type PageState = Signal<OperationPage>;

/// Reloads the page every five seconds. Used only inside `<noscript>`.
const RELOAD: &str = r#"<meta http-equiv="refresh" content="5">"#;

#[component]
pub fn Operation() -> impl IntoView {
    let id = use_operation_id();
    let page = server_fns::page_resource(move || id.get(), server_fns::get_operation);
    view! { <Loaded resource=page now=|page: &OperationPage| Some(page.now) view=|page| view! { <Body page/> }/> }
}

#[component]
fn Body(page: OperationPage) -> impl IntoView {
    let (live, announcer) = (use_live(), use_announcer());
    let form_error = use_form_error().get_untracked();
    let row = page.operation.row.clone();
    let title = format!("{} {}/{}", (messages().operation.action)(&row), row.ensemble.namespace, row.ensemble.name);
    let is_open = row.state.is_open();
    let latest = RwSignal::new(page);
    subscribe(routes::operation_events(&row.id), move |update: LiveUpdate<OperationPage>| {
        if let LiveUpdate::Page(page) = update {
            let headline = messages().operation.headline;
            let after = headline(&page.operation);
            if headline(&latest.read_untracked().operation) != after {
                announcer.announce(after);
            }
            latest.set(*page);
        }
    });
    let state = Signal::from(Memo::new(move |_| live.lost_since().map_or_else(|| latest.get(), |since| latest.get().unknown_since(since))));
    view! {
        <PageTitle text=title/>
        <div class="view operation-page">
            {is_open.then(|| view! { <noscript inner_html=RELOAD></noscript> })}
            <Header state/>
            <FormErrorNote error=form_error/>
            <Verdict state/>
            <div class="cols">
                <Steps state/>
                <Details state/>
            </div>
        </div>
    }
}
