//! An ensemble's settings, pod template, volumes and security, each with the button that changes
//! it.

use leptos::prelude::*;
use menagerie_model::{
    actions::{
        ActionKind, expand_volumes::ClaimState, pod_template::PodValueFormat,
        security::SecurityField,
    },
    ensemble::security::Enforcement,
    error::AppError,
};
use menagerie_routes as routes;
use menagerie_view::{
    actions::{
        pod_template::CurrentPodField, security::SecurityOverview, settings::CurrentSetting,
    },
    ensemble::settings::SettingsPage,
};

use crate::{
    adaptations::erased,
    components::PageTitle,
    i18n::{language, messages, punctuation},
    server_fns,
    state::use_ensemble_name,
    ui::{Dash, Icon, IconName, Loaded, Panel},
};

#[component]
pub fn EnsembleSettings() -> impl IntoView {
    let title = messages().shell.settings;
    let name = use_ensemble_name();
    let page = server_fns::page_resource(move || name.get(), server_fns::get_ensemble_settings);
    view! {
        <PageTitle text=title />
        <div class="view settings-page">
            <Loaded
                resource=page
                now=|page: &SettingsPage| Some(page.now)
                view=|page| body(&page)
            />
        </div>
    }
}

fn body(page: &SettingsPage) -> AnyView {
    let text = &messages().settings;
    let settings = part(&page.settings, |settings| {
        if settings.is_empty() { reported(page) } else { configured(settings) }
    });
    let pod_template = part(&page.pod_template, |fields| {
        if fields.is_empty() { unmanaged(page) } else { pod_template(fields) }
    });
    let volumes = if page.claims.is_empty() {
        erased(view! { <p class="soft">{text.no_claims}</p> })
    } else {
        volumes(&page.claims)
    };
    let security = part(&page.security, |overview| {
        overview.as_ref().map_or_else(|| unmanaged(page), security)
    });
    erased(view! {
        <div class="parts">
            <div class="stack gap">
                {section(page, "zookeeper", text.zookeeper, ActionKind::Configure, settings)}
                {section(page, "security", text.security, ActionKind::Security, security)}
                {page.can_share.then(|| sharing(page))}
            </div>
            <div class="stack gap">
                {section(
                    page,
                    "pod-template",
                    messages().pod_template.title,
                    ActionKind::PodTemplate,
                    pod_template,
                )} {section(page, "volumes", text.volumes, ActionKind::ExpandVolumes, volumes)}
            </div>
        </div>
    })
}

fn sharing(page: &SettingsPage) -> AnyView {
    let text = &messages().tenants;
    let href = routes::tenants::sharing(&page.name, &Default::default()).to_string();
    let end = move || {
        view! {
            <a class="btn s" href=href.clone()>
                <Icon name=IconName::Edit />
                {text.open_sharing}
            </a>
        }
    };
    erased(view! {
        <Panel id="sharing" title=text.sharing end>
            <p class="body soft">{text.sharing_intro}</p>
        </Panel>
    })
}

/// A blocked button still leads to its page, which gives the reason and the way forward.
fn section(
    page: &SettingsPage,
    id: &'static str,
    title: &'static str,
    action: ActionKind,
    content: AnyView,
) -> AnyView {
    let button = page.buttons.iter().find(|button| button.action == action);
    let reason = button
        .and_then(|button| button.blocker.as_ref())
        .map(|blocker| language().select(&blocker.reasons).clone());
    let icon = if button.is_some() && reason.is_none() { IconName::Edit } else { IconName::Lock };
    let href = routes::action(&page.name, action).to_string();
    let change = messages().settings.change;
    let label = format!("{change}{}{title}", punctuation().colon);
    let end = move || {
        view! {
            <a class="btn s" href=href.clone() title=reason.clone() aria-label=label.clone()>
                <Icon name=icon />
                {change}
            </a>
        }
    };
    erased(view! {
        <Panel id title end>
            <div class="body stack tight">{content}</div>
        </Panel>
    })
}

fn part<T>(part: &Result<T, AppError>, render: impl FnOnce(&T) -> AnyView) -> AnyView {
    match part {
        Ok(value) => render(value),
        Err(error) => {
            let description = (messages().problem.describe)(error);
            let message = punctuation().join(&[description.message, description.advice]);
            erased(view! { <p role="status">{message}</p> })
        }
    }
}

fn list(rows: impl IntoIterator<Item = (String, AnyView)>) -> AnyView {
    let rows = rows
        .into_iter()
        .map(|(key, value)| {
            view! {
                <dt>{key}</dt>
                <dd>{value}</dd>
            }
        })
        .collect_view();
    erased(view! { <dl class="kv">{rows}</dl> })
}

fn configured(settings: &[CurrentSetting]) -> AnyView {
    list(settings.iter().map(|setting| (setting.key.key().to_owned(), setting_value(setting))))
}

fn setting_value(setting: &CurrentSetting) -> AnyView {
    match (&setting.value, &setting.default) {
        (Some(value), _) => erased(value.clone()),
        (None, Some(default)) if !default.is_empty() => {
            erased(view! { <span class="dim">{(messages().settings.default)(default)}</span> })
        }
        (None, _) => erased(Dash()),
    }
}

fn reported(page: &SettingsPage) -> AnyView {
    let values =
        |values: &[u32]| erased(values.iter().map(u32::to_string).collect::<Vec<_>>().join(" / "));
    let note = (!page.reported.is_empty())
        .then(|| view! { <p class="soft">{messages().settings.reported}</p> });
    erased((
        note,
        list(page.reported.iter().map(|(key, all)| (key.clone(), values(all)))),
        unmanaged(page),
    ))
}

fn unmanaged(page: &SettingsPage) -> AnyView {
    let text = &messages().settings;
    let href = routes::manifest(&page.name, &Default::default()).to_string();
    let link = view! { <a href=href>{text.open_yaml}</a> };
    erased(view! { <p class="soft">{text.unmanaged}{punctuation().space}{link}</p> })
}

fn pod_template(fields: &[CurrentPodField]) -> AnyView {
    list(fields.iter().filter_map(pod_field_row))
}

fn pod_field_row(field: &CurrentPodField) -> Option<(String, AnyView)> {
    let text = &messages().pod_template;
    let value = field.value.as_deref().filter(|value| !value.is_empty())?;
    let is_choice = matches!(field.key.format(), PodValueFormat::OneOf(_));
    let value = if is_choice { (text.choice)(field.key, value) } else { value.to_owned() };
    Some(((text.label)(field.key).to_owned(), erased(value)))
}

fn volumes(claims: &[ClaimState]) -> AnyView {
    list(claims.iter().map(|claim| (claim.name.clone(), describe_claim(claim))))
}

fn describe_claim(claim: &ClaimState) -> AnyView {
    let text = &messages().expand_volumes;
    let size = match &claim.capacity {
        None => text.unavailable.to_owned(),
        Some(capacity) if claim.is_growing() => (text.growing)(capacity, &claim.requested),
        Some(capacity) => capacity.clone(),
    };
    erased(view! {
        {size}
        <span class="dim">{claim.storage_class.as_ref().map(|class| format!(" · {class}"))}</span>
    })
}

fn security(overview: &SecurityOverview) -> AnyView {
    let text = &messages().security;
    let unfinished = overview.is_unfinished.then(|| {
        view! {
            <p>
                <strong>{text.unfinished}</strong>
            </p>
        }
    });
    if let Some(login) = &overview.platform {
        let summary = punctuation().join(&[
            (text.platform_user)(&login.user).as_str(),
            (text.platform_login)(login.is_accepted),
        ]);
        return erased((
            unfinished,
            view! { <p>{summary}</p> },
            login.is_default.then(|| view! { <p>{text.default_password}</p> }),
        ));
    }
    let security = &overview.security;
    let source = security.certificate_source();
    let flag = |is_on: bool| if is_on { "yes" } else { "no" };
    let choices = [
        (SecurityField::Tls, source.map_or("off", |source| source.kind())),
        (SecurityField::Plaintext, flag(security.allows_plaintext())),
        (SecurityField::MemberSasl, flag(security.member_sasl != Enforcement::Off)),
        (SecurityField::RequireSasl, flag(security.requires_sasl)),
    ];
    let rows = choices.map(|(field, value)| {
        ((text.label)(field).to_owned(), erased((text.choice)(field, value)))
    });
    let users: Vec<&str> = security.users.keys().map(String::as_str).collect();
    let users = if users.is_empty() { erased(text.no_own_users) } else { erased(users.join(", ")) };
    let expiry = source.zip(overview.certificate_expires_at).map(
        |(source, at)| view! { <p class="soft">{(text.expiry)(source, &at.format_utc())}</p> },
    );
    erased((unfinished, list(rows.into_iter().chain([(text.users.to_owned(), users)])), expiry))
}
