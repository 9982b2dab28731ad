//! The navigation: pages, clusters and the user menu. It appears in the sidebar, and in a menu in narrow windows. The event stream updates
//! its counts and clusters.

mod cluster;

use leptos::prelude::*;
use menagerie_i18n::number::thousands;
use menagerie_model::{Language, Verb, Viewer, access::PeopleQuery, audit::AuditQuery, fleet::FleetQuery, operation::page::OperationQuery};
use menagerie_routes as routes;

use self::cluster::Cluster;
use super::{language_switch::LanguageSwitch, theme_switch::ThemeSwitch};
use crate::{
    i18n::{language, words},
    server_fns::{Asked, UnreadError},
    state::{Theme, here, use_live, use_theme},
    ui::{Icon, IconName, Kept, awaited, drawn, erased, kept},
};

/// Server-rendered navigation HTML by path, language and theme. Every page contains it twice.
static DRAWN: Kept<(String, Language, Theme), Viewer> = Kept::new();

#[component]
pub fn Nav(viewer: Asked<Viewer, UnreadError>) -> impl IntoView {
    let shown = (here().get_untracked(), language(), use_theme().get_untracked());
    awaited(move || {
        let shown = shown.clone();
        async move { erased(viewer.await.ok().map(|viewer| kept(&DRAWN, shown, viewer, |viewer| view! { <Known viewer=viewer.clone()/> }))) }
    })
}

#[component]
fn Known(viewer: Viewer) -> impl IntoView {
    let w = &words().shell;
    let live = use_live();
    let reads_audit = viewer.has(Verb::AuditRead);
    let fleet = routes::fleet(&FleetQuery::default()).to_string();
    let operations = routes::operations(&OperationQuery::default()).to_string();
    let audit = routes::audit(&AuditQuery::default()).to_string();
    let audits = move || live.viewer().map_or(reads_audit, |viewer| viewer.has(Verb::AuditRead));
    let access = if viewer.has(Verb::Admin) { routes::people(&PeopleQuery::default()) } else { routes::tokens() }.to_string();
    let role = role_of(&viewer);
    let count = |of: fn(&Viewer) -> Option<u32>| Count { rendered: of(&viewer), of };
    let (ensembles, open) = (count(|viewer| Some(viewer.ensembles)), count(|viewer| viewer.open_operations));
    let alerts = count(|viewer| Some(viewer.alerts).filter(|alerts| *alerts > 0));
    let clusters = viewer.clusters.into_iter().map(|cluster| view! { <Cluster cluster/> }).collect_view();
    let views = (!viewer.views.is_empty()).then(|| {
        let all = routes::save_view(&FleetQuery::default()).to_string();
        let links = viewer
            .views
            .into_iter()
            .map(|view| view! { <a href=routes::fleet(&view.query).to_string()><span class="cut">{view.name}</span></a> });
        view! {
            <nav class="nav" aria-label=words().fleet.views.title>
                <h2><a href=all>{words().fleet.views.title}</a></h2>
                {links.collect_view()}
            </nav>
        }
    });
    view! {
        <div class="navs">
            <nav class="nav" aria-label=w.main>
                <Page href=fleet icon=IconName::Fleet name=w.fleet key="f" below="/ensembles" count=ensembles/>
                <Page href=routes::findings().to_string() icon=IconName::Info name=w.findings key="i" below="/findings"/>
                <Page href=routes::alerts("").to_string() icon=IconName::Bell name=w.alerts key="l" below="/alerts" count=alerts/>
                <Page href=operations icon=IconName::Ops name=w.operations key="o" below="/operations" count=open/>
                <Page href=routes::packages().to_string() icon=IconName::Folder name=w.packages key="k" below="/packages"/>
                {drawn(move || audits().then(|| view! { <Page href=audit.clone() icon=IconName::Audit name=w.audit key="a" below="/audit"/> }))}
                <Page href=access icon=IconName::Access name=w.access key="p" below="/access"/>
            </nav>
            {views}
            <nav class="nav" aria-label=w.clusters>
                <h2>{w.clusters}</h2>
                {clusters}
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
                        <a href=routes::sessions().to_string()>{w.password}</a>
                        <LanguageSwitch/>
                        <ThemeSwitch/>
                        <form method="post" action=routes::logout().to_string()><button class="btn s">{w.sign_out}</button></form>
                    </div>
                </details>
            </div>
        </div>
    }
}

/// Formats the viewer's first role and the number of other roles.
fn role_of(viewer: &Viewer) -> String {
    let w = &words().shell;
    match viewer.bindings.as_slice() {
        [] => w.no_role.into(),
        [one] => (w.role)(one.role).into(),
        [first, rest @ ..] => format!("{} {}", (w.role)(first.role), (w.more_roles)(rest.len() as u64)),
    }
}

/// A count next to a link: its server-rendered value, and a function that reads it from a streamed update.
#[derive(Clone, Copy)]
struct Count {
    rendered: Option<u32>,
    of: fn(&Viewer) -> Option<u32>,
}

#[component]
fn Page(
    href: String,
    icon: IconName,
    name: &'static str,
    /// The shortcut key, pressed after `g`.
    key: &'static str,
    /// The path prefix under which this link is marked as current.
    below: &'static str,
    #[prop(optional)] count: Option<Count>,
) -> impl IntoView {
    let path = here();
    let own = routes::below_base(&href).to_owned();
    // The signal is disposed if the client disconnects during rendering.
    let current = move || path.try_with(|p| *p == own || p.starts_with(below)).unwrap_or_default().then_some("page");
    let live = use_live();
    let now = move |Count { rendered, of }| live.viewer().map_or(rendered, |viewer| of(&viewer));
    let count = drawn(move || count.and_then(now).map(|n| view! { <span class="count">{thousands(n.into())}</span> }));
    view! {
        <a href=href aria-current=current data-go=key>
            <Icon name=icon/>
            <span>{name}</span>
            {count}
        </a>
    }
}
