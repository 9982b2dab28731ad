//! The navigation: pages, clusters and the user menu. It appears in the sidebar, and in a menu in narrow windows. The event stream updates
//! its counts and clusters.

use std::sync::Arc;

use leptos::prelude::*;
use menagerie_i18n::number::thousands;
use menagerie_model::{Timestamp, Verb, audit::AuditQuery, clusters::ClusterState};
use menagerie_routes as routes;
use menagerie_view::{
    access::{account::UsersQuery, viewer::Viewer},
    fleet::FleetQuery,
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
    reactive(move || viewer.latest()?.ok().map(Arc::unwrap_or_clone).map(|viewer| view! { <NavContent viewer/> }))
}

#[component]
fn NavContent(viewer: Viewer) -> impl IntoView {
    let text = &messages().shell;
    let live = use_live();
    let could_read_audit = viewer.has(Verb::AuditRead);
    let fleet = routes::fleet(&FleetQuery::default()).to_string();
    let changes = routes::changes(None, &Default::default()).to_string();
    let audit = routes::audit(&AuditQuery::default()).to_string();
    let can_read_audit = move || live.viewer().map_or(could_read_audit, |viewer| viewer.has(Verb::AuditRead));
    let access = if viewer.has(Verb::Admin) { routes::users(&UsersQuery::default()) } else { routes::tokens() }.to_string();
    let manage_clusters = viewer.is_global_admin().then(|| {
        view! { <a href=routes::clusters(&Default::default()).to_string()><Icon name=IconName::Plus/><span>{text.manage_clusters}</span></a> }
    });
    let role = role_label(&viewer);
    let count = |extract: fn(&Viewer) -> Option<u32>| Count { rendered: extract(&viewer), extract };
    let ensembles = count(|viewer| Some(viewer.ensembles));
    let waiting = count(|viewer| Some(viewer.waiting).filter(|waiting| *waiting > 0));
    let alerts = count(|viewer| Some(viewer.alerts).filter(|alerts| *alerts > 0));
    let clusters = viewer.clusters.into_iter().map(|cluster| view! { <Cluster cluster/> }).collect_view();
    let views = (!viewer.views.is_empty()).then(|| {
        let views_url = routes::save_view(&FleetQuery::default()).to_string();
        let links = viewer
            .views
            .into_iter()
            .map(|view| view! { <a href=routes::fleet(&view.query).to_string()><span class="cut">{view.name}</span></a> });
        view! {
            <nav class="nav" aria-label=messages().fleet.views.title>
                <h2><a href=views_url>{messages().fleet.views.title}</a></h2>
                {links.collect_view()}
            </nav>
        }
    });
    view! {
        <div class="navs">
            <nav class="nav" aria-label=text.main>
                <NavLink href=fleet icon=IconName::Fleet name=text.fleet key="f" prefix="/ensembles" count=ensembles/>
                <NavLink href=routes::problems("").to_string() icon=IconName::Bell name=text.problems key="i" prefix="/problems" count=alerts/>
                <NavLink href=routes::what_if(&Default::default()).to_string() icon=IconName::Bolt name=messages().what_if.title prefix="/what-if"/>
                <NavLink href=changes icon=IconName::Ops name=text.changes key="o" prefix="/changes" count=waiting/>
                <NavLink href=routes::teams().to_string() icon=IconName::User name=text.teams key="t" prefix="/teams"/>
                <NavLink href=routes::packages().to_string() icon=IconName::Folder name=text.packages key="k" prefix="/packages"/>
                {reactive(move || can_read_audit().then(|| view! { <NavLink href=audit.clone() icon=IconName::Audit name=text.audit key="a" prefix="/audit"/> }))}
                <NavLink href=access icon=IconName::Access name=text.access key="p" prefix="/access"/>
                <NavLink href=routes::help().to_string() icon=IconName::File name=text.help prefix="/help"/>
            </nav>
            {views}
            <nav class="nav" aria-label=text.clusters>
                <h2>{text.clusters}</h2>
                {clusters}
                {manage_clusters}
            </nav>
            <div class="nav you" data-end="">
                <details>
                    <summary>
                        <Icon name=IconName::User/>
                        <span class="who">
                            <span class="cut">{viewer.name}</span>
                            <span class="count">{role}</span>
                        </span>
                        <Icon name=IconName::Down/>
                    </summary>
                    <div>
                        <a href=routes::sessions().to_string()>{text.password}</a>
                        <LanguageSwitch/>
                        <ThemeSwitch/>
                        <form method="post" action=routes::logout().to_string()><button class="btn s">{text.sign_out}</button></form>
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
        [first, rest @ ..] => format!("{} {}", (text.role)(first.role), (text.more_roles)(rest.len() as u64)),
    }
}

/// A count next to a link: its server-rendered value, and a function that reads it from a streamed update.
#[derive(Clone, Copy)]
struct Count {
    rendered: Option<u32>,
    extract: fn(&Viewer) -> Option<u32>,
}

#[component]
fn NavLink(
    href: String,
    icon: IconName,
    name: &'static str,
    /// The shortcut key, pressed after `g`.
    #[prop(optional)]
    key: Option<&'static str>,
    /// The path prefix under which this link is marked as current.
    prefix: &'static str,
    #[prop(optional)] count: Option<Count>,
) -> impl IntoView {
    let path = use_path();
    let link_path = routes::strip_base(&href).to_owned();
    // The signal is disposed if the client disconnects during rendering.
    let current = move || path.try_with(|p| *p == link_path || p.starts_with(prefix)).unwrap_or_default().then_some("page");
    let live = use_live();
    let latest = move |Count { rendered, extract }| live.viewer().map_or(rendered, |viewer| extract(&viewer));
    let count = reactive(move || count.and_then(latest).map(|n| view! { <span class="count">{thousands(n.into())}</span> }));
    view! {
        <a href=href aria-current=current data-go=key>
            <Icon name=icon/>
            <span>{name}</span>
            {count}
        </a>
    }
}

/// The cluster's latest streamed state. It shows as unknown while the stream is lost.
#[component]
fn Cluster(cluster: ClusterState) -> impl IntoView {
    let live = use_live();
    let clock = use_clock();
    let href = routes::fleet(&FleetQuery { cluster: cluster.name.clone(), ..FleetQuery::default() }).to_string();
    reactive(move || {
        let latest = live.viewer().and_then(|viewer| viewer.clusters.into_iter().find(|other| other.name == cluster.name));
        let state = latest.unwrap_or_else(|| cluster.clone());
        let state = ClusterState { unreachable_since: live.lost_since().or(state.unreachable_since), ..state };
        let status =
            (messages().shell.cluster)(&state, clock.now(state.unreachable_since.unwrap_or(Timestamp::from_ms(0)))).unwrap_or_default();
        let shape = shape(&state);
        let title = status.clone();
        view! {
            <a href=href.clone() title=title>
                <span data-s=shape.key()><Mark shape/></span>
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
