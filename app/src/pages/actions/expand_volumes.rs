//! The page that expands an ensemble's volumes: their sizes and the form, then the plan.

use leptos::prelude::*;
use menagerie_model::{
    IntoEnumIterator,
    actions::{
        ActionKind,
        expand_volumes::{ClaimState, VolumePurpose, proposed_size},
    },
};
use menagerie_routes as routes;
use menagerie_view::actions::expand_volumes::{ExpandForm, ExpandPage};

use crate::{
    adaptations::erased,
    components::{PageTitle, PlanForm, PlanView, blocked_action, use_confirming},
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_query},
    ui::{Field, Loaded, Panel},
};

const ACTION: ActionKind = ActionKind::ExpandVolumes;

#[component]
pub fn ExpandVolumes() -> impl IntoView {
    let name = use_ensemble_name();
    let form = use_query::<ExpandForm>();
    let page = server_fns::page_resource(
        move || (name.get(), form.get()),
        |(name, form)| server_fns::get_expand_volumes(name, form),
    );
    let confirming = use_confirming(page);
    let body = move |mut page: ExpandPage| {
        if let Some(fact) = &page.blocked_by {
            return blocked_action(&page.name, ACTION, fact, None);
        }
        let Some(plan) = page.plan.take() else { return size_form(page) };
        let plan_form = PlanForm {
            cancel: routes::expand_volumes(
                &page.name,
                &ExpandForm { review: false, ..page.form.clone() },
            ),
            ..PlanForm::new(
                &plan,
                routes::expand_volumes(&page.name, &page.form),
                vec![
                    ("volume", page.form.volume.into_str().to_owned()),
                    ("storage", page.form.storage),
                ],
            )
        };
        erased(view! { <PlanView plan plan_form confirming /> })
    };
    view! {
        <PageTitle text=move || {
            format!("{} {}", (messages().plan.action_title)(ACTION), name.get().name)
        } />
        <Loaded resource=page now=|page: &ExpandPage| Some(page.now) view=body />
    }
}

fn size_form(page: ExpandPage) -> AnyView {
    let text = &messages().expand_volumes;
    let plan_text = &messages().plan;
    let ExpandPage { name, claims, form, error, .. } = page;
    let volume = form.volume;
    let purpose_link = |purpose: VolumePurpose| {
        let href =
            routes::expand_volumes(&name, &ExpandForm { volume: purpose, ..ExpandForm::default() })
                .to_string();
        view! {
            <a class="btn s" href=href aria-current=(purpose == volume).then_some("true")>
                {(text.purpose)(purpose)}
            </a>
        }
    };
    let purposes = claims.iter().any(|claim| claim.purpose != volume).then(|| {
        let links = VolumePurpose::iter().map(purpose_link).collect_view();
        view! {
            <div class="row">
                <span class="join">{links}</span>
            </div>
        }
    });
    let value = if form.storage.is_empty() && error.is_none() {
        proposed_size(&claims, volume).unwrap_or_default()
    } else {
        form.storage
    };
    let error =
        error.map(|invalid| (messages().problem.field_error)(invalid.field, &invalid.error));
    let columns = &text.columns;
    let headings = [columns.claim, columns.capacity, columns.storage_class]
        .into_iter()
        .map(|heading| view! { <th scope="col">{heading}</th> })
        .collect_view();
    let rows =
        claims.into_iter().filter(|claim| claim.purpose == volume).map(claim_row).collect_view();
    erased(view! {
        <h2 class="page-title">{(plan_text.action_title)(ACTION)}</h2>
        {purposes}
        <Panel id="volumes" title=(text.purpose)(volume)>
            <table class="tbl claims" aria-labelledby="volumes">
                <thead>
                    <tr>{headings}</tr>
                </thead>
                <tbody>{rows}</tbody>
            </table>
            <form class="body stack" method="get" action=routes::action(&name, ACTION).to_string()>
                <input type="hidden" name="volume" value=volume.into_str() />
                <input type="hidden" name="review" value="yes" />
                <Field name="storage" label=text.size value hint=text.size_hint error />
                <div class="row">
                    <button class="btn primary">{plan_text.review}</button>
                    <a class="btn plain" data-key="Escape" href=routes::ensemble(&name).to_string()>
                        {plan_text.cancel}
                    </a>
                </div>
            </form>
        </Panel>
    })
}

fn claim_row(claim: ClaimState) -> impl IntoView {
    let text = &messages().expand_volumes;
    let capacity = match &claim.capacity {
        None => text.unavailable.to_owned(),
        Some(capacity) if claim.is_growing() => (text.growing)(capacity, &claim.requested),
        Some(capacity) => capacity.clone(),
    };
    view! {
        <tr>
            <th scope="row" class="mono">
                {claim.name}
            </th>
            <td>{capacity}</td>
            <td>{claim.storage_class}</td>
        </tr>
    }
}
