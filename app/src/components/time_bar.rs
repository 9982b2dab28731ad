//! The controls for a page's time range and zone. All are links or plain forms.

use leptos::{
    prelude::*,
    web_sys::js_sys::{Intl, Reflect},
};
use menagerie_i18n::Explained;
use menagerie_model::Timestamp;
use menagerie_routes::Href;
use menagerie_view::timeline::range::{RANGES, TimeError, TimeQuery};

use super::TimeAxis;
use crate::{
    adaptations::{erased, reactive},
    i18n::messages,
    ui::{Icon, IconName, Note, Shape},
};

#[component]
pub fn TimeBar(axis: TimeAxis) -> impl IntoView {
    let text = &messages().timeline;
    let window = &axis.window;
    let preset = |(key, span_ms): (&str, i64)| {
        let href = axis.url(&TimeQuery { at: window.query.at.clone(), ..window.preset(key) });
        view! {
            <a class="btn" href=href aria-current=(key == window.query.range).then_some("true")>
                {(text.preset)(span_ms)}
            </a>
        }
    };
    let presets = RANGES.into_iter().map(preset).collect_view();
    let steps = [
        ("←", text.move_back, Some(window.shifted(-1))),
        ("−", text.zoom_out, window.zoomed_out()),
        ("+", text.zoom_in, window.zoomed_in()),
        ("→", text.move_forward, (window.to < window.now).then(|| window.shifted(1))),
    ];
    // An unavailable step stays a link, so that it keeps the focus.
    let steps = steps.map(|(symbol, label, time)| {
        let href = axis.url(time.as_ref().unwrap_or(&window.query));
        view! {
            <a
                class="btn"
                href=href
                aria-label=label
                title=label
                aria-disabled=time.is_none().then_some("true")
            >
                {symbol}
            </a>
        }
    });
    let now = (!window.is_live()).then(|| {
        view! {
            <a class="btn" href=axis.url(&window.preset(&window.query.range))>
                {text.now}
            </a>
        }
    });
    let error = window.error.map(|error| {
        let Explained { title, detail } =
            if error == TimeError::Zone { text.invalid_zone } else { text.invalid_range };
        view! { <Note shape=Shape::Warn title detail /> }
    });
    erased(view! {
        <div class="row time-bar">
            <nav class="join" aria-label=text.range>
                {presets}
            </nav>
            <span class="join">{steps}</span>
            {now}
            <div class="row end">{range_menu(&axis)}{zone_menu(&axis)}</div>
        </div>
        {error}
    })
}

/// Returns the action and the hidden inputs of a GET form that adds its own fields to `target`.
pub fn form_target(target: &Href) -> (String, AnyView) {
    let (action, fields) = target.to_form();
    (
        action,
        fields
            .into_iter()
            .map(|(name, value)| view! { <input type="hidden" name=name value=value /> })
            .collect_view()
            .into_any(),
    )
}

fn range_menu(axis: &TimeAxis) -> AnyView {
    let text = &messages().timeline;
    let window = &axis.window;
    let (action, hidden) = form_target(&axis.page.clone().during(&window.preset("")));
    let end = window.to.min(window.now);
    let field = |name: &'static str, label: &'static str, at: Timestamp| {
        view! {
            <div class="field">
                <label for=name>{label}</label>
                <input
                    class="in"
                    type="datetime-local"
                    step="1"
                    id=name
                    name=name
                    value=window.zone.format_input(at)
                />
            </div>
        }
    };
    let summary = window.format_range(window.from, end);
    erased(view! {
        <details class="facet" name="facet">
            <summary class="btn" title=text.custom_range>
                {summary}
                <Icon name=IconName::Down />
            </summary>
            <form class="float" method="get" action=action>
                {hidden}
                {field("from", text.from, window.from)}
                {field("to", text.to, end)}
                <button class="btn primary">{text.set_range}</button>
            </form>
        </details>
    })
}

fn zone_menu(axis: &TimeAxis) -> AnyView {
    let text = &messages().timeline;
    let in_utc = TimeQuery { tz: String::new(), ..axis.window.query.clone() };
    let (action, hidden) = form_target(&axis.page.clone().during(&in_utc));
    let utc_url = axis.url(&in_utc);
    let name = axis.window.zone_name().to_owned();
    let zones = axis.input.zones.clone();
    let axis = axis.clone();
    let suggestions = reactive(move || {
        let mut zones = axis.input.zones.get().into_iter();
        let own = zones.next().filter(|own| own != "UTC").map(|tz| {
            let label = (text.browser_zone)(&tz);
            let href = axis.url(&TimeQuery { tz, ..in_utc.clone() });
            view! {
                <a class="btn" href=href>
                    {label}
                </a>
            }
        });
        view! {
            {own}
            <datalist id="zones">
                {zones.map(|zone| view! { <option value=zone></option> }).collect_view()}
            </datalist>
        }
    });
    erased(view! {
        <details class="facet" name="facet" on:toggle=move |_| zones.set(browser_zones())>
            <summary class="btn" title=text.zone>
                {name}
                <Icon name=IconName::Down />
            </summary>
            <form class="float" method="get" action=action>
                {hidden}
                <a class="btn" href=utc_url>
                    "UTC"
                </a>
                {suggestions}
                <div class="field">
                    <label for="tz">{text.zone}</label>
                    <input
                        class="in"
                        id="tz"
                        name="tz"
                        list="zones"
                        placeholder="Asia/Shanghai"
                        required=true
                        autocomplete="off"
                        spellcheck="false"
                    />
                </div>
                <button class="btn primary">{text.set_zone}</button>
            </form>
        </details>
    })
}

/// Returns the name of the browser's time zone, then all names that it knows.
fn browser_zones() -> Vec<String> {
    let options = Intl::DateTimeFormat::default().resolved_options();
    let own = Reflect::get(&options, &"timeZone".into()).ok().and_then(|zone| zone.as_string());
    let known = Intl::supported_values_of(Intl::SupportedValuesKey::TimeZone);
    let mut zones = vec![own.unwrap_or_else(|| "UTC".into())];
    zones.extend(known.iter().filter_map(|zone| zone.as_string()));
    zones
}
