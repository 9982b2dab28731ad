//! The first page of the settings: their sections, and the backup storage and versions of the
//! configuration file.

use leptos::prelude::*;
use menagerie_model::actions::create::VersionOffer;
use menagerie_routes as routes;
use menagerie_view::fleet::installation::{BackupSettings, InstallationPage, SettingsSection};

use crate::{
    adaptations::erased,
    components::{PageTitle, checklist},
    i18n::messages,
    server_fns,
    state::subscribe_layout,
    ui::{Dash, Loaded, Panel},
};

#[component]
pub fn Installation() -> impl IntoView {
    let title = messages().shell.settings;
    let page = server_fns::page_resource(|| (), |()| server_fns::get_installation());
    subscribe_layout();
    view! {
        <PageTitle text=title />
        <div class="view settings-page">
            <header class="row">
                <h1>{title}</h1>
            </header>
            <Loaded resource=page now=|_: &InstallationPage| None view=body />
        </div>
    }
}

fn body(page: InstallationPage) -> AnyView {
    erased(view! {
        <nav class="pick" aria-label=messages().shell.settings>
            {page.sections.into_iter().map(section_card).collect_view()}
        </nav>
        {checklist(page.checklist)}
        {page.backups.map(backups)}
        {page.versions.map(versions)}
    })
}

fn section_card(section: SettingsSection) -> impl IntoView {
    view! {
        <a href=routes::settings_section(section).to_string()>
            <b>{(messages().shell.settings_section)(section)}</b>
            <span class="soft small">{(messages().installation.section)(section)}</span>
        </a>
    }
}

fn backups(BackupSettings { has_storage, values }: BackupSettings) -> AnyView {
    let text = &messages().installation;
    let content = if has_storage {
        erased(view! { <dl class="kv">{values.into_iter().map(setting_row).collect_view()}</dl> })
    } else {
        erased(view! { <p>{text.no_storage}</p> })
    };
    erased(view! {
        <Panel id="backups" title=text.backups note=text.from_file>
            <div class="body">{content}</div>
            {manual_link("backups/portable.md#storage", text.change_backups)}
        </Panel>
    })
}

fn setting_row((key, value): (String, String)) -> impl IntoView {
    let value = if value.is_empty() { erased(Dash()) } else { erased(value) };
    view! {
        <dt class="mono">{key}</dt>
        <dd class="mono">{value}</dd>
    }
}

fn versions(versions: Vec<VersionOffer>) -> AnyView {
    let text = &messages().installation;
    let headings = ["version", "driver", "image"].map(|key| {
        view! {
            <th scope="col" class="mono">
                {key}
            </th>
        }
    });
    let content = if versions.is_empty() {
        erased(view! { <p class="body">{messages().upgrade.none}</p> })
    } else {
        let rows = versions.into_iter().map(version_row).collect_view();
        erased(view! {
            <div class="scroll" tabindex="0" role="group" aria-labelledby="versions">
                <table class="tbl">
                    <thead>
                        <tr>{headings}</tr>
                    </thead>
                    <tbody>{rows}</tbody>
                </table>
            </div>
        })
    };
    erased(view! {
        <Panel id="versions" title=text.versions note=text.from_file>
            {content}
            {manual_link("reference/configuration.md#versions", text.add_version)}
        </Panel>
    })
}

fn version_row(VersionOffer { version, image, driver }: VersionOffer) -> impl IntoView {
    view! {
        <tr>
            <th scope="row" class="mono">
                {version}
            </th>
            <td>{(messages().health.driver)(driver)}</td>
            <td class="mono">{image}</td>
        </tr>
    }
}

/// The link causes a full load, because the router would look for its anchor before the page has
/// arrived.
fn manual_link(target: &str, label: &'static str) -> AnyView {
    erased(view! {
        <p class="more">
            <a rel="external" href=routes::help_page(target).to_string()>
                {label}
            </a>
        </p>
    })
}
