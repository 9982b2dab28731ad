//! The review of a policy, with the form that confirms it. The input is in hidden fields, so only
//! what was reviewed is saved.

use leptos::prelude::*;
use menagerie_i18n::{Explained, self_service::policy_editor::ComparisonColumns};
use menagerie_model::{error::AppError, form_field::Field};
use menagerie_routes::{self as routes, Href};
use menagerie_view::self_service::{policy_form::FormState, policy_preview::PolicyPreview};

use super::fields::hidden;
use crate::{
    adaptations::erased,
    i18n::messages,
    ui::{Note, Panel, Shape},
};

pub fn review(
    state: &FormState,
    preview: &PolicyPreview,
    target: &Href,
    submit: String,
) -> AnyView {
    let text = &messages().policy_editor;
    let mut form = state.form.clone();
    form.set_revision(preview.revision);
    let input = form.reviewed_fields().map(|(name, value)| hidden(name, value)).collect_view();
    let comparison = comparison(preview);
    let effects = effects(preview);
    let note = (text.policy_of)(&preview.policy.scope.to_string());
    erased(view! {
        {state.problem.as_ref().map(problem_note)}
        <Panel id="review" title=text.review_title note>
            {effects}
            {comparison}
        </Panel>
        <form method="post" action=target.to_string() class="stack tight">
            {input}
            {reason_field(form.reason())}
            <div class="row">
                <button class="btn primary" name="step" value="save">
                    {submit}
                </button>
                <button class="btn" name="step" value="edit">
                    {text.back}
                </button>
            </div>
        </form>
    })
}

fn effects(preview: &PolicyPreview) -> AnyView {
    let text = &messages().policy;
    let unchanged = preview.is_unchanged().then(|| messages().policy_editor.unchanged.to_owned());
    let sentences = unchanged
        .into_iter()
        .chain((text.effects)(preview))
        .map(|sentence| view! { <li>{sentence}</li> })
        .collect_view();
    let requests = preview.requests.first.iter().map(|request| {
        (
            routes::request(&request.id),
            format!("{} · {}", request.scope, request.requested_by),
            (text.check)(&request.check),
        )
    });
    let unlisted = messages().policy_editor.unlisted_version;
    let ensembles = preview
        .unlisted_versions
        .first
        .iter()
        .map(|name| (routes::ensemble(name), name.to_string(), unlisted.to_owned()));
    // In a new tab, because leaving the review would lose the input.
    let links = ensembles.chain(requests).map(|(href, label, note)| {
        view! {
            <li>
                <a href=href.to_string() target="_blank">
                    {label}
                </a>
                " "
                {note}
            </li>
        }
    });
    erased(view! { <ul class="body stack tight effects">{sentences}{links.collect_view()}</ul> })
}

fn comparison(preview: &PolicyPreview) -> Option<AnyView> {
    let text = &messages().policy;
    let editor_text = &messages().policy_editor;
    let fields = preview.fields.iter().map(|change| {
        let [before, after] = [&change.before, &change.after]
            .map(|entries| (text.entries)(change.field, entries.as_deref()));
        row((text.field)(change.field), before, after, None)
    });
    let rules = preview.rules.iter().map(|change| {
        let note = (change.effective != change.after)
            .then(|| (editor_text.overruled)((text.rule)(change.effective)));
        row(
            (text.action)(change.action),
            (text.rule)(change.before).into(),
            (text.rule)(change.after).into(),
            note,
        )
    });
    let rows: Vec<_> = fields.chain(rules).collect();
    let ComparisonColumns { setting, before, after } = editor_text.columns;
    let columns = [setting, before, after]
        .into_iter()
        .map(|label| view! { <th scope="col">{label}</th> })
        .collect_view();
    (!rows.is_empty()).then(|| {
        erased(view! {
            <table class="tbl" aria-labelledby="review">
                <thead>
                    <tr>{columns}</tr>
                </thead>
                <tbody>{rows}</tbody>
            </table>
        })
    })
}

fn row(label: &'static str, before: String, after: String, note: Option<String>) -> impl IntoView {
    let note = note.map(|note| view! { <p class="soft">{note}</p> });
    view! {
        <tr>
            <th scope="row">{label}</th>
            <td class="soft">{before}</td>
            <td>{after}{note}</td>
        </tr>
    }
}

pub fn reason_field(reason: &str) -> AnyView {
    erased(view! {
        <div class="field">
            <label for="reason">{(messages().problem.field)(Field::Reason)}</label>
            <input
                class="in"
                id="reason"
                name="reason"
                value=reason.to_owned()
                maxlength="500"
                autocomplete="off"
                aria-describedby="reason-note"
            />
            <p class="hint" id="reason-note">
                {messages().policy_editor.reason_hint}
            </p>
        </div>
    })
}

pub fn problem_note(problem: &AppError) -> AnyView {
    let text = &messages().policy_editor;
    let described = (messages().problem.describe)(problem);
    let Explained { title, detail } = match problem {
        AppError::Changed => text.conflict.into(),
        AppError::Forbidden { .. } => {
            Explained { title: described.message, detail: text.read_only.to_owned() }
        }
        _ => Explained { title: described.message, detail: described.advice },
    };
    erased(view! { <Note shape=Shape::Down title detail /> })
}
