//! The choice of a move's target, its checks, and the form that begins the move.

use leptos::prelude::*;
use menagerie_model::moves::MoveMethod;
use menagerie_routes as routes;
use menagerie_view::moves::{MoveForm, MovePage, MovePlan};

use crate::{
    adaptations::erased,
    components::{ReasonField, SubmitFields, check_row, outcome_shape},
    i18n::messages,
    ui::{Note, Panel, Shape},
};

pub fn render_choice(page: &MovePage, form: &MoveForm) -> AnyView {
    let text = &messages().moves;
    let create = view! {
        <a class="btn" href=routes::create(&Default::default()).to_string()>
            {messages().backups.create}
        </a>
    };
    let choice = if page.targets.is_empty() {
        erased(view! {
            <div class="body stack tight">
                <p>{text.no_target}</p>
                <div class="row">{create}</div>
            </div>
        })
    } else {
        let options = page
            .targets
            .iter()
            .map(|name| view! { <option selected=*name == form.into>{name.clone()}</option> });
        let options: Vec<_> = options.collect();
        erased(view! {
            <form
                class="body stack tight"
                method="get"
                action=routes::moves::page(&page.source, &MoveForm::default()).to_string()
            >
                <div class="field">
                    <label for="into">{text.target}</label>
                    <select
                        class="in"
                        id="into"
                        name="into"
                        required=""
                        aria-describedby="into-note"
                    >
                        <option value="">"–"</option>
                        {options}
                    </select>
                    <p class="hint" id="into-note">
                        {text.target_hint}
                    </p>
                </div>
                <label class="check">
                    <input type="checkbox" name="counters" value="true" checked=form.counters />
                    {text.with_counters}
                </label>
                <div class="row">
                    <button class="btn" class:primary=page.plan.is_none()>
                        {text.check}
                    </button>
                    {create}
                </div>
            </form>
        })
    };
    let plan = page.plan.as_ref().map(|plan| match plan {
        Ok(plan) => render_plan(page, plan, form),
        Err(cause) => erased(
            view! { <Note shape=Shape::Warn title=(messages().request.cause)(cause) detail="" /> },
        ),
    });
    erased(view! {
        <Panel id="move-target" title=text.steps.rehearse>
            {choice}
        </Panel>
        {plan}
    })
}

fn render_plan(page: &MovePage, plan: &MovePlan, form: &MoveForm) -> AnyView {
    let text = &messages().moves;
    let method = check_row(
        if plan.method == MoveMethod::Exact { Shape::Ok } else { Shape::Warn },
        (text.method)(plan.method),
        None,
    );
    let checks: Vec<_> = plan
        .checks
        .iter()
        .map(|check| check_row(outcome_shape(check.outcome), (text.fact)(&check.fact), None))
        .collect();
    let decision = plan.policy.clone();
    let counters = plan.method != MoveMethod::Exact;
    let action =
        routes::moves::page(&page.source, &MoveForm { counters, ..form.clone() }).to_string();
    let accept_loss = counters.then(|| {
        view! {
            <label class="check">
                <input type="checkbox" required=true />
                <span>{text.accept_loss}</span>
            </label>
        }
    });
    let begin = (!plan.is_blocked()).then(|| {
        view! {
            <form class="body stack tight" method="post" action=action>
                {accept_loss}
                <ReasonField />
                <SubmitFields decision />
                <div class="row">
                    <button class="btn primary">{text.begin}</button>
                </div>
            </form>
        }
    });
    let title = plan.target.to_string();
    erased(view! {
        <Panel id="move-checks" title>
            <ul class="guards">{method}{checks}</ul>
            {begin}
        </Panel>
    })
}
