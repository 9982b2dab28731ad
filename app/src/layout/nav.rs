//! The navigation: pages, clusters and the user menu. It appears in the sidebar, and in a menu in
//! narrow windows. The event stream updates its counts and clusters.

use std::sync::Arc;

use leptos::prelude::*;
use menagerie_i18n::number::thousands;
use menagerie_model::{Timestamp, Verb, audit::AuditQuery, clusters::ClusterState};
use menagerie_routes::{self as routes, Area};
use menagerie_view::{
    access::viewer::Viewer,
    fleet::{FleetQuery, installation::SettingsSection},
};

use super::{ViewerResource, language_switch::LanguageSwitch, theme_switch::ThemeSwitch};
use crate::{
    adaptations::reactive,
    i18n::messages,
    state::{use_clock, use_live, use_path},
    ui::{Icon, IconName, Mark, Shape},
};

#[component]
pub fn Nav(viewer: ViewerResource) -> impl IntoView {
    reactive(move || {
        viewer
            .latest()?
            .ok()
            .map(Arc::unwrap_or_clone)
            .map(|viewer| view! { <NavContent viewer /> })
    })
}

#[component]
fn NavContent(viewer: Viewer) -> impl IntoView {
    let text = &messages().shell;
    let live = use_live();
    let could_read_audit = viewer.has(Verb::AuditRead);
    let fleet = routes::fleet(&FleetQuery::default()).to_string();
    let changes = routes::changes(None, &Default::default()).to_string();
    let audit = routes::audit(&AuditQuery::default()).to_string();
    let can_read_audit =
        move || live.viewer().map_or(could_read_audit, |viewer| viewer.has(Verb::AuditRead));
    let role = role_label(&viewer);
    let count = |extract: fn(&Viewer) -> Option<u32>, call| Count {
        rendered: extract(&viewer),
        extract,
        call,
    };
    let ensembles = count(|viewer| Some(viewer.ensembles), None);
    let waiting =
        count(|viewer| Some(viewer.waiting).filter(|waiting| *waiting > 0), Some(text.waiting));
    let alerts =
        count(|viewer| Some(viewer.alerts).filter(|alerts| *alerts > 0), Some(text.firing));
    let clusters = (!viewer.clusters.is_empty()).then(|| {
        let links =
            viewer.clusters.into_iter().map(|cluster| view! { <Cluster cluster /> }).collect_view();
        view! {
            <nav class="nav" aria-label=text.clusters>
                <h2>{text.clusters}</h2>
                {links}
            </nav>
        }
    });
    let views = (!viewer.views.is_empty()).then(|| {
        let views_url = routes::save_view(&FleetQuery::default()).to_string();
        let links = viewer.views.into_iter().map(|view| {
            view! {
                <a href=routes::fleet(&view.query).to_string()>
                    <span class="cut">{view.name}</span>
                </a>
            }
        });
        view! {
            <nav class="nav" aria-label=messages().fleet.views.title>
                <h2>
                    <a href=views_url>{messages().fleet.views.title}</a>
                </h2>
                {links.collect_view()}
            </nav>
        }
    });
    view! {
        <div class="navs">
            <nav class="nav" aria-label=text.main>
                <NavLink
                    href=fleet
                    icon=IconName::Fleet
                    name=text.fleet
                    key="f"
                    area=Area::Fleet
                    count=ensembles
                />
                <NavLink
                    href=routes::problems("").to_string()
                    icon=IconName::Bell
                    name=text.problems
                    key="i"
                    area=Area::Problems
                    count=alerts
                />
                <NavLink
                    href=changes
                    icon=IconName::Ops
                    name=text.changes
                    key="o"
                    area=Area::Changes
                    count=waiting
                />
                {reactive(move || {
                    can_read_audit()
                        .then(|| {
                            view! {
                                <NavLink
                                    href=audit.clone()
                                    icon=IconName::Audit
                                    name=text.audit
                                    key="a"
                                    area=Area::Audit
                                />
                            }
                        })
                })}
                <NavLink
                    href=routes::settings().to_string()
                    icon=IconName::Sliders
                    name=text.settings
                    key="s"
                    area=Area::Settings
                />
                <SettingsLinks sections=viewer.settings />
                <NavLink
                    href=routes::help().to_string()
                    icon=IconName::File
                    name=text.help
                    key="h"
                    area=Area::Help
                />
            </nav>
            {views}
            {clusters}
            <div class="nav you" data-end="">
                <details>
                    <summary>
                        <Icon name=IconName::User />
                        <span class="who">
                            <span class="cut">{viewer.name}</span>
                            <span class="count">{role}</span>
                        </span>
                        <Icon name=IconName::Down />
                    </summary>
                    <div>
                        <a href=routes::sessions().to_string()>{text.password}</a>
                        <LanguageSwitch />
                        <ThemeSwitch />
                        <form method="post" action=routes::logout().to_string()>
                            <button class="btn s">{text.sign_out}</button>
                        </form>
                    </div>
                </details>
            </div>
        </div>
    }
}

/// Formats the viewer's first role and the number of other roles.
fn role_label(viewer: &Viewer) -> String {
    let text = &messages().shell;
    match viewer.bindings.as_slice() {
        [] => text.no_role.into(),
        [binding] => (text.role)(binding.role).into(),
        [first, rest @ ..] => {
            format!("{} {}", (text.role)(first.role), (text.more_roles)(rest.len() as u64))
        }
    }
}

/// A count next to a link: its server-rendered value, and a function that reads it from a streamed
/// update.
#[derive(Clone, Copy)]
struct Count {
    rendered: Option<u32>,
    extract: fn(&Viewer) -> Option<u32>,
    /// Says what is counted, if that calls for the user.
    call: Option<&'static str>,
}

#[component]
fn NavLink(
    href: String,
    icon: IconName,
    name: &'static str,
    /// The shortcut key, pressed after `g`.
    key: &'static str,
    area: Area,
    #[prop(optional)] count: Option<Count>,
) -> impl IntoView {
    let path = use_path();
    // The signal is disposed if the client disconnects during rendering.
    let current = move || {
        path.try_with(|path| Area::of(path) == Some(area)).unwrap_or_default().then_some("page")
    };
    let live = use_live();
    let count = reactive(move || {
        let Count { rendered, extract, call } = count?;
        let latest = live.viewer().map_or(rendered, |viewer| extract(&viewer))?;
        Some(view! {
            <span class="count" class:call=call.is_some() title=call>
                {thousands(latest.into())}
            </span>
        })
    });
    view! {
        <a href=href aria-current=current data-go=key>
            <Icon name=icon />
            <span>{name}</span>
            {count}
        </a>
    }
}

/// The sections of the settings, while one of their pages is open.
#[component]
fn SettingsLinks(sections: Vec<SettingsSection>) -> impl IntoView {
    let path = use_path();
    reactive(move || {
        let path = path.try_get().filter(|path| Area::of(path) == Some(Area::Settings))?;
        let link = |section: &SettingsSection| {
            let href = routes::settings_section(*section).to_string();
            let current = routes::is_in_section(&path, *section).then_some("true");
            view! {
                <a class="sub" href=href aria-current=current>
                    {(messages().shell.settings_section)(*section)}
                </a>
            }
        };
        Some(sections.iter().map(link).collect_view())
    })
}

/// The cluster's latest streamed state. It shows as unknown while the stream is lost.
#[component]
fn Cluster(cluster: ClusterState) -> impl IntoView {
    let live = use_live();
    let clock = use_clock();
    let href =
        routes::fleet(&FleetQuery { cluster: cluster.name.clone(), ..FleetQuery::default() })
            .to_string();
    reactive(move || {
        let latest = live.viewer().and_then(|viewer| {
            viewer.clusters.into_iter().find(|other| other.name == cluster.name)
        });
        let state = latest.unwrap_or_else(|| cluster.clone());
        let state = ClusterState {
            unreachable_since: live.lost_since().or(state.unreachable_since),
            ..state
        };
        let status = (messages().shell.cluster)(
            &state,
            clock.now(state.unreachable_since.unwrap_or(Timestamp::from_ms(0))),
        )
        .unwrap_or_default();
        let shape = shape(&state);
        let title = status.clone();
        view! {
            <a href=href.clone() title=title>
                <span data-s=shape.into_str()>
                    <Mark shape />
                </span>
                <span>{state.name}<span class="vh">" " {status}</span></span>
                <span class="count">{thousands(state.ensembles.into())}</span>
            </a>
        }
    })
}

fn shape(state: &ClusterState) -> Shape {
    match (state.unreachable_since, state.ready) {
        (None, true) if !state.forbidden.is_empty() => Shape::Warn,
        (None, true) => Shape::Ok,
        _ => Shape::Unknown,
    }
}
