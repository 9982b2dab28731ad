//! The form that the policy editor and onboarding share.

use leptos::prelude::*;
use menagerie_i18n::Explained;
use menagerie_model::{
    IntoEnumIterator,
    access::Scope,
    actions::create::Preset,
    backups::mode::BackupMode,
    form_field::Field as FieldName,
    self_service::{
        capacity::Resource,
        policy::{PolicyAction, PolicyField, ReasonRule, Rule},
    },
};
use menagerie_routes::Href;
use menagerie_view::{
    original::Original,
    self_service::policy_form::{FormState, ceiling_field},
};

use super::{details::restrictions, review::problem_note};
use crate::{
    adaptations::erased,
    i18n::messages,
    pages::actions::create::{ErrorSummary, field_error},
    ui::{Choice, Field, Icon, IconName, Panel},
};

/// The height of a field with one entry on each line.
pub const LIST_ROWS: u8 = 3;

/// Renders the form, which leads to the review. With `people`, it onboards a team: they follow the
/// scope, and the rules are folded away.
pub fn policy_form(
    state: &FormState,
    people: Option<AnyView>,
    target: &Href,
    cancel: &Href,
) -> AnyView {
    let text = &messages().policy_editor;
    let line = |field| policy_field(state, field, 0);
    let list = |field| policy_field(state, field, LIST_ROWS);
    let team = section(
        "team-heading",
        title_only(text.team),
        vec![line(PolicyField::Team), scope_field(state), line(PolicyField::Contact)],
    );
    let backup_modes: Vec<&str> = BackupMode::iter().map(Into::into).collect();
    let reason_rules: Vec<&str> = ReasonRule::iter().map(Into::into).collect();
    let sections = vec![
        section(
            "presets",
            title_only(text.sizes),
            vec![presets(state), line(PolicyField::Versions)],
        ),
        section("ceilings", text.ceilings, Resource::iter().map(ceiling_field).map(line).collect()),
        section(
            "rules",
            text.rules,
            PolicyAction::iter().map(|action| rule_field(state, action)).collect(),
        ),
        section(
            "data",
            title_only(text.data),
            vec![
                choice_field(state, PolicyField::Backups, &backup_modes),
                choice_field(state, PolicyField::ZnodeReasons, &reason_rules),
            ],
        ),
        section(
            "times",
            text.times,
            vec![
                list(PolicyField::Windows),
                list(PolicyField::Freezes),
                line(PolicyField::TimeZone),
            ],
        ),
        pod_fields(state),
    ];
    let sections =
        if people.is_some() { suggested_rules(state, sections) } else { erased(sections) };
    let errors = state.errors.clone();
    erased(view! {
        <form method="post" action=target.to_string() class="stack gap">
            {state.problem.as_ref().map(problem_note)}
            <ErrorSummary errors />
            {team}
            {people}
            {sections}
            <div class="row">
                {hidden("revision", &state.form.revision().to_string())}
                {hidden("reason", state.form.reason())}
                {hidden(Original::FIELD, state.form.get(Original::FIELD))}
                <button class="btn primary">{text.review}</button>
                <a class="btn plain" href=cancel.to_string()>
                    {messages().access.users_page.cancel}
                </a>
            </div>
        </form>
    })
}

/// Sums up the rules, and shows their fields only on request or after an error.
fn suggested_rules(state: &FormState, sections: Vec<AnyView>) -> AnyView {
    let text = &messages().onboarding;
    let has_error = state.errors.iter().any(|error| is_in_rules(error.field));
    let (policy, _) = state.form.parse(Scope::Everything);
    let rows = restrictions(&policy)
        .into_iter()
        .map(|(label, value)| {
            view! {
                <dt>{label}</dt>
                <dd>{value}</dd>
            }
        })
        .collect_view();
    let fields = disclosure(
        text.change_rules,
        has_error,
        erased(view! { <div class="stack gap">{sections}</div> }),
    );
    let Explained { title, detail: note } = text.rules;
    erased(view! {
        <Panel id="suggested" title note>
            <div class="body stack tight">
                <dl class="kv">{rows}</dl>
                {fields}
            </div>
        </Panel>
    })
}

fn is_in_rules(field: FieldName) -> bool {
    matches!(
        field,
        FieldName::Policy(field) if !matches!(field, PolicyField::Team | PolicyField::Contact)
    )
}

const fn title_only(title: &'static str) -> Explained {
    Explained { title, detail: "" }
}

fn section(id: &'static str, heading: Explained, fields: Vec<AnyView>) -> AnyView {
    erased(view! {
        <Panel id title=heading.title note=heading.detail>
            <div class="body fields">{fields}</div>
        </Panel>
    })
}

/// Renders the scope. That of a saved policy is fixed, because another scope would be another
/// policy.
fn scope_field(state: &FormState) -> AnyView {
    let label = (messages().problem.field)(FieldName::Scope);
    let value = state.form.scope().to_owned();
    let error = field_error(&state.errors, FieldName::Scope);
    let list = state.scopes.clone();
    let disabled = !state.form.is_new();
    let hint = if disabled { "" } else { messages().policy_editor.scope_hint };
    let fixed = disabled.then(|| hidden("scope", &value));
    erased(view! {
        <Field name="scope" label value hint error=error list disabled />
        {fixed}
    })
}

fn presets(state: &FormState) -> AnyView {
    let text = messages();
    let boxes = Preset::iter()
        .map(|preset| checkbox(state, preset.into_str(), (text.create.preset)(preset)))
        .collect_view();
    erased(view! {
        <fieldset class="field" aria-describedby="presets-note">
            <legend>{(text.policy.field)(PolicyField::Presets)}</legend>
            {boxes}
            <p class="hint" id="presets-note">
                {(text.policy_editor.hint)(PolicyField::Presets)}
            </p>
        </fieldset>
    })
}

fn rule_field(state: &FormState, action: PolicyAction) -> AnyView {
    let text = &messages().policy;
    let choices = Rule::iter()
        .map(|rule| Choice { value: rule.into_str().into(), label: (text.rule)(rule).into() })
        .collect::<Vec<_>>();
    let value = state.form.get(action.into_str()).to_owned();
    let label = (text.action)(action);
    erased(view! { <Field name=action.into_str() label value choices /> })
}

/// Renders a field that is unset or has one of `keys`.
fn choice_field(state: &FormState, field: PolicyField, keys: &[&str]) -> AnyView {
    let text = &messages().policy;
    let unset = Choice { value: String::new(), label: (text.entries)(field, None) };
    let choice = |key: &&str| Choice {
        value: (*key).to_owned(),
        label: (text.entries)(field, Some(&[(*key).to_owned()])),
    };
    let choices: Vec<Choice> = [unset].into_iter().chain(keys.iter().map(choice)).collect();
    let value = state.form.get(field.into_str()).to_owned();
    let hint = (messages().policy_editor.hint)(field).unwrap_or_default();
    let error = field_error(&state.errors, FieldName::Policy(field));
    let label = (text.field)(field);
    erased(view! { <Field name=field.into_str() label value hint error choices /> })
}

fn pod_fields(state: &FormState) -> AnyView {
    let Explained { title, detail: hint } = messages().policy_editor.pods;
    let lists = || {
        PolicyField::iter()
            .filter(|field| field.pod_key().is_some() || *field == PolicyField::PodDefaults)
    };
    let has_input = lists().any(|field| !state.form.get(field.into_str()).is_empty());
    let fields = lists().map(|field| policy_field(state, field, LIST_ROWS)).collect_view();
    disclosure(
        title,
        has_input,
        erased(view! {
            <p class="soft">{hint}</p>
            <div class="fields">{fields}</div>
        }),
    )
}

fn policy_field(state: &FormState, field: PolicyField, rows: u8) -> AnyView {
    text_field(
        state,
        FieldName::Policy(field),
        (messages().policy_editor.hint)(field).unwrap_or_default(),
        rows,
    )
}

pub fn text_field(state: &FormState, field: FieldName, hint: &'static str, rows: u8) -> AnyView {
    let label = (messages().problem.field)(field);
    let value = state.form.get(field.key()).to_owned();
    let error = field_error(&state.errors, field);
    erased(view! { <Field name=field.key() label value hint error=error rows /> })
}

pub fn checkbox(state: &FormState, name: &'static str, label: &'static str) -> AnyView {
    erased(view! {
        <label class="check">
            <input type="checkbox" name=name value="yes" checked=state.form.is_checked(name) />
            <span>{label}</span>
        </label>
    })
}

pub fn hidden(name: &str, value: &str) -> AnyView {
    erased(view! { <input type="hidden" name=name.to_owned() value=value.to_owned() /> })
}

/// Renders a panel that opens on a click.
pub fn disclosure(title: &'static str, is_open: bool, content: AnyView) -> AnyView {
    erased(view! {
        <details class="panel" open=is_open>
            <summary class="more">
                <Icon name=IconName::Right />
                {title}
            </summary>
            <div class="body stack tight">{content}</div>
        </details>
    })
}
