//! The plan of a change to an operator: its effect, its writes and the fields that it removes.

use leptos::prelude::*;
use menagerie_model::opensaola::operator::{FieldOverride, OperatorPlan};

use crate::{
    i18n::messages,
    ui::{Note, Panel, Shape},
};

/// The plan, followed by the confirmation form in `children`.
#[component]
pub fn OperatorPlanView(plan: OperatorPlan, children: Children) -> impl IntoView {
    let text = messages();
    let writes = plan
        .writes
        .iter()
        .map(|write| view! { <li class="mono">{(text.operator.write)(write)}</li> })
        .collect_view();
    let blocked = plan.blocker.as_ref().map(|blocker| {
        let detail = (text.operator.blocker)(blocker);
        view! {
            <div class="body">
                <Note shape=Shape::Down title=text.publish.action.blocked detail />
            </div>
        }
    });
    let warnings = plan.overlaps.iter().map(|other| {
        let title = (text.operator.overlap)(other);
        let detail = (text.operator.overlap_advice)(other);
        view! {
            <div class="body">
                <Note shape=Shape::Warn title detail />
            </div>
        }
    });
    let warnings = warnings.collect_view();
    view! {
        <Panel
            id="writes"
            title=text.publish.action.writes
            note=format!("{}/{}", plan.namespace, plan.name)
        >
            <p class="body">{(text.operator.action_detail)(plan.action)}</p>
            <dl class="kv body">
                <dt>{text.operator.baseline}</dt>
                <dd class="mono">{plan.baseline.clone()}</dd>
                {package_row(text.operator.from, &plan.from)}
                {package_row(text.operator.to, &plan.to)}
            </dl>
            <ol class="body">{writes}</ol>
            <Overrides overrides=plan.overrides.clone() />
            {warnings}
            {blocked}
            {children()}
        </Panel>
    }
}

fn package_row(label: &'static str, name: &str) -> Option<impl IntoView + use<>> {
    (!name.is_empty()).then(|| {
        view! {
            <dt>{label}</dt>
            <dd class="mono">{name.to_owned()}</dd>
        }
    })
}

/// The fields that the operator sets on top of its baseline. Renders nothing if there are none.
#[component]
fn Overrides(overrides: Vec<FieldOverride>) -> impl IntoView {
    let text = &messages().operator;
    (!overrides.is_empty()).then(|| {
        view! {
            <div class="body stack tight">
                <p>
                    <b>{text.overrides}</b>
                    " "
                    <span class="dim small">{text.overrides_note}</span>
                </p>
                <div class="scroll" tabindex="0" role="group" aria-label=text.overrides_caption>
                    <table class="tbl">
                        <caption class="vh">{text.overrides_caption}</caption>
                        <thead>
                            <tr>
                                <th scope="col">{text.field}</th>
                                <th scope="col">{text.value}</th>
                            </tr>
                        </thead>
                        <tbody>{overrides.into_iter().map(override_row).collect_view()}</tbody>
                    </table>
                </div>
            </div>
        }
    })
}

fn override_row(field: FieldOverride) -> impl IntoView {
    view! {
        <tr>
            <th scope="row" class="mono">
                {field.path}
            </th>
            <td class="mono">{field.value}</td>
        </tr>
    }
}
