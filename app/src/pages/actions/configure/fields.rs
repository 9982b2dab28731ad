//! The form's fields, each with its value, default and validation error.

use leptos::prelude::*;
use menagerie_model::{
    actions::settings::{SettingEffect, SettingKey},
    form_field::Field as FieldName,
};
use menagerie_view::actions::{pages::ConfigurePage, settings::CurrentSetting};

use super::super::create::field_error;
use crate::{
    i18n::messages,
    ui::{Field, Panel},
};

const TIME: [SettingKey; 5] = [
    SettingKey::TickTime,
    SettingKey::InitLimit,
    SettingKey::SyncLimit,
    SettingKey::MinSessionTimeout,
    SettingKey::MaxSessionTimeout,
];
const CLIENTS: [SettingKey; 5] = [
    SettingKey::MaxClientCnxns,
    SettingKey::GlobalOutstandingLimit,
    SettingKey::Whitelist,
    SettingKey::SkipAcl,
    SettingKey::ListenOnAllIps,
];
const ZNODES: [SettingKey; 3] =
    [SettingKey::MaxBuffer, SettingKey::EnforceQuota, SettingKey::ExtendedTypes];
const PROVIDERS: [SettingKey; 2] = [SettingKey::MetricsProvider, SettingKey::AuthProvider];
const DISK: [SettingKey; 5] = [
    SettingKey::SnapCount,
    SettingKey::SnapRetainCount,
    SettingKey::PurgeInterval,
    SettingKey::PreAllocSize,
    SettingKey::CommitLogCount,
];

#[component]
pub fn Fields(page: ConfigurePage) -> impl IntoView {
    let text = &messages().configure;
    let group =
        |keys: &[SettingKey]| keys.iter().filter_map(|key| field(&page, *key)).collect_view();
    let time = group(&TIME);
    let clients = group(&CLIENTS);
    let optional_panel = |id: &'static str, title: &'static str, keys: &[SettingKey]| {
        page.settings.iter().any(|setting| keys.contains(&setting.key)).then(|| {
            let fields = group(keys);
            view! {
                <Panel id title>
                    <div class="body g3">{fields}</div>
                </Panel>
            }
        })
    };
    let znodes = optional_panel("znode-settings", text.znodes, &ZNODES);
    let providers = optional_panel("providers", text.providers, &PROVIDERS);
    let disk = group(&DISK);
    view! {
        <Panel id="time" title=text.time note=text.time_note>
            <div class="body g3">{time}</div>
        </Panel>
        <Panel id="clients" title=text.clients>
            <div class="body g3">{clients}</div>
        </Panel>
        {znodes}
        <Panel id="disk" title=text.disk>
            <div class="body g3">{disk}</div>
        </Panel>
        {providers}
    }
}

/// Renders a field with the entered value, or else the current one. A setting that wouldn't reach
/// the server can't be edited.
fn field(page: &ConfigurePage, key: SettingKey) -> Option<impl IntoView + use<>> {
    let setting: &CurrentSetting = page.settings.iter().find(|setting| setting.key == key)?;
    let current = setting.value.as_deref().unwrap_or_default();
    let value = page.form.value(key).unwrap_or(current).to_owned();
    let hint = (messages().configure.hint)(setting);
    let placeholder = setting.default.clone().unwrap_or_default();
    let error = field_error(&page.errors, FieldName::Setting(key));
    let disabled = setting.effect == SettingEffect::Ignored;
    let name = key.key();
    Some(view! { <Field name label=name value hint placeholder disabled error /> })
}

/// The choice between restarting the members now and later.
#[component]
pub fn RestartTiming(later: bool) -> impl IntoView {
    let text = &messages().configure;
    let radio =
        move |value: &'static str, checked: bool, title: &'static str, detail: &'static str| {
            view! {
                <label>
                    <b>
                        <input type="radio" name="later" value=value checked=checked />
                        {title}
                    </b>
                    <span class="soft small">{detail}</span>
                </label>
            }
        };
    view! {
        <Panel id="when" title=text.when_to_apply>
            <fieldset class="field body">
                <legend class="vh">{text.when_to_apply}</legend>
                <div class="pick">
                    {radio("", !later, text.restart_now, text.restart_now_hint)}
                    {radio("yes", later, text.save_only, text.save_only_hint)}
                </div>
            </fieldset>
        </Panel>
    }
}

#[cfg(test)]
mod tests {
    use menagerie_model::VariantArray;

    use super::*;

    #[test]
    fn every_setting_is_in_one_group() {
        let mut grouped = [TIME.as_slice(), &CLIENTS, &ZNODES, &PROVIDERS, &DISK].concat();
        grouped.sort();
        assert_eq!(grouped, SettingKey::VARIANTS);
    }
}
