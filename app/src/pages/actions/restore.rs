//! The page that restores an ensemble from an exact backup: the choice of a time, then the plan.

use leptos::prelude::*;
use menagerie_model::actions::ActionKind;
use menagerie_routes as routes;
use menagerie_view::actions::restore::{RestorePage, RestorePointForm};

use crate::{
    adaptations::erased,
    components::{PageTitle, PlanForm, PlanView, blocked_action, use_confirming},
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_query},
    ui::{Field, Loaded, Note, Panel, Shape},
};

const ACTION: ActionKind = ActionKind::Restore;

#[component]
pub fn Restore() -> impl IntoView {
    let name = use_ensemble_name();
    let form = use_query::<RestorePointForm>();
    let page = server_fns::page_resource(
        move || (name.get(), form.get()),
        |(name, form)| server_fns::get_restore(name, form),
    );
    let confirming = use_confirming(page);
    let body = move |mut page: RestorePage| {
        if let Some(fact) = &page.blocked_by {
            return blocked_action(&page.name, ACTION, fact, None);
        }
        let Some(plan) = page.plan.take() else { return time_form(page) };
        let plan_form = PlanForm {
            cancel: routes::restore(
                &page.name,
                &RestorePointForm { review: false, ..page.form.clone() },
            ),
            ..PlanForm::new(
                &plan,
                routes::restore(&page.name, &page.form),
                vec![
                    ("source", page.form.source),
                    ("time", page.form.time),
                    ("backup", page.form.backup),
                ],
            )
        };
        erased(view! { <PlanView plan plan_form confirming /> })
    };
    view! {
        <PageTitle text=move || {
            format!("{} {}", (messages().plan.action_title)(ACTION), name.get().name)
        } />
        <Loaded resource=page now=|page: &RestorePage| Some(page.now) view=body />
    }
}

fn time_form(page: RestorePage) -> AnyView {
    let text = &messages().exact_backups;
    let plan_text = &messages().plan;
    let RestorePage { name, form, backups, ranges, error, .. } = page;
    let problem = error.map(|error| (messages().problem.describe)(&error));
    let problem = problem.map(
        |problem| view! { <Note shape=Shape::Down title=problem.message detail=problem.advice /> },
    );
    let source = if form.source.is_empty() { name.to_string() } else { form.source };
    let none = backups.is_empty().then(|| view! { <p class="soft">{text.nothing_to_restore}</p> });
    let covered = ranges
        .iter()
        .map(|range| view! { <p>{(text.range)(range.from, range.until)}</p> })
        .collect_view();
    let covered = (!ranges.is_empty()).then(|| {
        view! {
            <div>
                <p class="soft">{text.ranges}</p>
                {covered}
            </div>
        }
    });
    let times: Vec<String> = backups.into_iter().map(|at| at.rfc3339()).collect();
    erased(view! {
        <h2 class="page-title">{(plan_text.action_title)(ACTION)}</h2>
        {problem}
        <Panel id="point" title=text.title>
            <form class="body stack" method="get" action=routes::action(&name, ACTION).to_string()>
                <input type="hidden" name="review" value="yes" />
                <input type="hidden" name="backup" value=form.backup />
                {none}
                <Field name="source" label=text.source value=source hint=text.source_hint />
                <Field
                    name="time"
                    label=text.point
                    value=form.time
                    hint=text.time_hint
                    list=times
                />
                {covered}
                <div class="row">
                    <button class="btn primary">{plan_text.review}</button>
                    <a class="btn plain" data-key="Escape" href=routes::backups(&name).to_string()>
                        {plan_text.cancel}
                    </a>
                </div>
            </form>
        </Panel>
    })
}
