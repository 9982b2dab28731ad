//! The form that adds or changes a receiver.

use leptos::prelude::*;
use menagerie_model::{
    IntoEnumIterator, Language,
    alerts::{
        Severity,
        receiver::{ReceiverKind, Topic},
    },
    form_field::Field as FieldName,
};
use menagerie_routes as routes;
use menagerie_view::alerts::{page::ReceiversPage, receiver::ReceiverForm};

use crate::{
    i18n::{language, messages, punctuation},
    state::use_original,
    ui::{Choice, Field, Panel, original_field},
};

/// Renders the form, collapsed unless it comes back after an error, or says what is missing for it.
pub(super) fn add(page: &ReceiversPage, mut form: ReceiverForm) -> AnyView {
    let text = &messages().receivers;
    let obstacle = if page.can_store_secrets {
        page.hosts.is_empty().then_some(text.no_hosts)
    } else {
        Some(text.no_key)
    };
    if let Some(note) = obstacle
        && page.mail_domains.is_empty()
    {
        let help = routes::help_page("monitoring/receivers.md").to_string();
        return view! {
            <p class="more">
                <span>{note}{punctuation().space}<a href=help>{messages().shell.help}</a></span>
            </p>
        }
        .into_any();
    }
    let is_prefilled = !form.kind.is_empty();
    if !is_prefilled {
        // Other users couldn't correct the URL of a receiver that reports overrides.
        form.topics = if page.is_admin {
            [Topic::Alerts, Topic::Requests].map(<&str>::from).join(",")
        } else {
            Topic::Alerts.into_str().into()
        };
        form.language = language().tag().into();
    }
    if obstacle.is_some() {
        form.kind = ReceiverKind::Email.as_str().into();
    }
    if form.scope.is_empty() {
        form.scope = page.frame.scopes.first().cloned().unwrap_or_default();
    }
    let fields = fields(page, form);
    view! {
        <details class="body" open=is_prefilled>
            <summary class="btn s">{text.add}</summary>
            {fields}
        </details>
    }
    .into_any()
}

pub(super) fn edit(page: &ReceiversPage, form: ReceiverForm) -> AnyView {
    let text = &messages().receivers;
    let title = (text.edit)(&form.name);
    let note = form.scope.parse().ok().as_ref().map(messages().access.scope).unwrap_or_default();
    let remove_label = (text.remove)(&form.name);
    let remove_action = routes::remove_receiver(&form.name).to_string();
    let fields = fields(page, form);
    view! {
        <Panel id="edit" title note>
            <div class="body">{fields}</div>
            <form method="post" action=remove_action class="body row">
                <button class="btn s danger">{remove_label}</button>
                <span class="soft">{text.remove_note}</span>
            </form>
        </Panel>
    }
    .into_any()
}

fn fields(page: &ReceiversPage, form: ReceiverForm) -> AnyView {
    let text = &messages().receivers;
    let alerts = &messages().alerts;
    let label = messages().problem.field;
    let ReceiverForm { name, scope, kind, topics, severity, labels, language, to, replace } = form;
    let choice = |value: &str, label: &str| Choice { value: value.into(), label: label.into() };
    let has_mail = !page.mail_domains.is_empty();
    let kinds = ReceiverKind::CONSOLE
        .into_iter()
        .filter(|offered| *offered != ReceiverKind::Email || has_mail || kind == offered.as_str());
    let kinds: Vec<Choice> = kinds.map(|kind| choice(kind.as_str(), (text.kind)(kind))).collect();
    let recipients_hint = (text.recipients_hint)(&page.mail_domains);
    let severities = [Severity::Warning, Severity::Critical]
        .map(|level| choice(level.into_str(), (alerts.min_severity)(level)))
        .to_vec();
    let languages = Language::iter()
        .map(|language| choice(language.tag(), language.name()))
        .collect::<Vec<_>>();
    let checkbox = |topic: Topic| {
        let is_checked = topics.split(',').any(|key| key == topic.into_str());
        view! {
            <label class="check">
                <input type="checkbox" name="topics" value=topic.into_str() checked=is_checked />
                <span>{(text.topic)(topic)}</span>
            </label>
        }
    };
    let checkboxes = page.topics.iter().copied().map(checkbox).collect_view();
    let identity = if replace {
        view! {
            <input type="hidden" name="replace" value="true" />
            <input type="hidden" name="name" value=name />
            <input type="hidden" name="scope" value=scope />
        }
        .into_any()
    } else {
        let scopes = page.frame.scopes.clone();
        view! {
            <Field name="name" label=label(FieldName::Name) value=name hint=text.name_hint />
            <Field
                name="scope"
                label=label(FieldName::Scope)
                value=scope
                hint=alerts.scope_hint
                list=scopes
            />
        }
        .into_any()
    };
    let url_hint = if replace { text.keep_url_hint } else { text.url_hint };
    view! {
        <form method="post" action=routes::receivers().to_string() class="fields receiver-form">
            {identity}
            {original_field(&use_original())}
            <Field name="kind" label=label(FieldName::Kind) value=kind choices=kinds />
            <Field name="to" label=label(FieldName::Recipients) value=to hint=recipients_hint />
            <Field name="url" label=label(FieldName::Url) value="" hint=url_hint />
            <div class="field">
                <label for="secret">{label(FieldName::Secret)}</label>
                <input
                    class="in"
                    id="secret"
                    name="secret"
                    type="password"
                    autocomplete="new-password"
                    aria-describedby="secret-note"
                />
                <p class="hint" id="secret-note">
                    {text.secret_hint}
                </p>
            </div>
            <fieldset class="field" aria-describedby="topics-note">
                <legend>{label(FieldName::Topics)}</legend>
                <div class="row">{checkboxes}</div>
                <p class="hint" id="topics-note">
                    {text.topics_hint}
                </p>
            </fieldset>
            <Field
                name="severity"
                label=label(FieldName::Severity)
                value=severity
                choices=severities
            />
            <Field
                name="labels"
                label=label(FieldName::Labels)
                value=labels
                hint=alerts.labels_hint
            />
            <Field
                name="language"
                label=label(FieldName::Language)
                value=language
                choices=languages
            />
            <div class="row">
                <button class="btn primary">{text.save}</button>
                {replace
                    .then(|| {
                        view! {
                            <a class="btn" href=routes::receivers().to_string()>
                                {text.cancel}
                            </a>
                        }
                    })}
            </div>
        </form>
    }
    .into_any()
}
