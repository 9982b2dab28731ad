//! OpenSaola's packages and their actions, in one table per cluster.

mod cluster;
mod operators;

use leptos::{either::Either, prelude::*};
use menagerie_model::actions::create::platform::MissingPrerequisite;
use menagerie_view::opensaola::PackagesPage;
use serde::{Deserialize, Serialize};

use self::cluster::Cluster;
use crate::{
    adaptations::reactive,
    components::PageTitle,
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_form_error, use_query},
    ui::{Empty, FormErrorNote, IconName, Loaded, Note, Shape, help_step},
};

/// The outcome of the last action, passed in the URL.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
struct OutcomeQuery {
    done: String,
    waiting: String,
    package: String,
    operator: String,
}

#[component]
pub fn Packages() -> impl IntoView {
    let text = &messages().package;
    let page = server_fns::page_resource(|| (), |()| server_fns::list_packages());
    let form_error = use_form_error();
    subscribe_layout();
    view! {
        <PageTitle text=text.title />
        <div class="view packages-page">
            <header class="row">
                <h1>{text.title}</h1>
                <span class="dim">{text.note}</span>
            </header>
            {reactive(move || view! { <FormErrorNote error=form_error.get() /> })}
            <OutcomeNote />
            <Loaded resource=page now=|_: &PackagesPage| None view=|page| view! { <Body page /> } />
        </div>
    }
}

#[component]
fn OutcomeNote() -> impl IntoView {
    let text = messages();
    let query = use_query::<OutcomeQuery>();
    reactive(move || {
        let OutcomeQuery { done, waiting, package, operator } = query.get();
        let is_operator = !operator.is_empty();
        match (done.as_str(), waiting.as_str()) {
            ("", "") => None,
            ("", _) if is_operator => Some(view! {
                <Note
                    shape=Shape::Warn
                    title=(text.operator.waiting)(&operator)
                    detail=text.operator.waiting_advice
                />
            }),
            ("", _) => Some(view! {
                <Note
                    shape=Shape::Warn
                    title=(text.publish.action.waiting)(&package)
                    detail=text.publish.action.waiting_advice
                />
            }),
            (done, _) => {
                let title = if is_operator {
                    (text.operator.done)(done, &operator)
                } else {
                    (text.publish.action.done)(done, &package)
                };
                Some(
                    view! { <Note shape=Shape::Ok title detail=text.publish.action.done_detail /> },
                )
            }
        }
    })
}

#[component]
fn Body(page: PackagesPage) -> impl IntoView {
    let text = &messages().package;
    let with_platform = page
        .clusters
        .into_iter()
        .filter(|cluster| cluster.missing != Some(MissingPrerequisite::Platform));
    let clusters: Vec<_> = with_platform.map(|cluster| view! { <Cluster cluster /> }).collect();
    if clusters.is_empty() {
        let empty = view! {
            <section class="panel">
                <Empty icon=IconName::Folder title=text.no_platform detail=text.no_platform_detail>
                    {help_step("ensembles/opensaola.md")}
                </Empty>
            </section>
        };
        return Either::Left(empty);
    }
    Either::Right(clusters.collect_view())
}
