//! Use by team: one row for each policy whose whole scope the user can view.

mod gauge;
mod home;

use leptos::prelude::*;
use menagerie_model::{IntoEnumIterator, self_service::capacity::Resource};
use menagerie_routes as routes;
use menagerie_view::self_service::team::{PAGE_SIZE, Paged, Team, TeamsPage, TeamsQuery};

use self::gauge::gauge;
use crate::{
    components::PageTitle,
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_query},
    ui::{Badge, Empty, IconName, Loaded, Pager, Shape, clear_filters, help_step},
};

pub use self::home::TeamHome;

#[component]
pub fn Teams() -> impl IntoView {
    let query = use_query::<TeamsQuery>();
    let page = server_fns::page_resource(move || query.get(), server_fns::get_teams);
    view! {
        <PageTitle text=messages().shell.teams />
        <Loaded
            resource=page
            now=|_: &TeamsPage| None
            view=move |page| view! { <Body page search=query.get_untracked().q /> }
        />
    }
}

#[component]
fn Body(page: TeamsPage, search: String) -> impl IntoView {
    let text = &messages().team;
    let title = messages().shell.teams;
    subscribe_layout();
    let onboard = page.can_onboard.then(|| {
        view! {
            <a class="btn primary" href=routes::new_team().to_string()>
                {text.onboard}
            </a>
        }
    });
    let filters = (page.teams.total > 0 || !search.is_empty())
        .then(|| view! { <Filters search=search.clone() /> });
    let list = if page.teams.total == 0 {
        let is_searched = !search.is_empty();
        let title = if is_searched { text.no_match } else { text.empty };
        view! {
            <Empty icon=IconName::User title detail=text.empty_detail>
                {if is_searched {
                    clear_filters()
                } else {
                    help_step("teams/self-service.md#teams")
                }}
            </Empty>
        }
        .into_any()
    } else {
        view! { <Table teams=page.teams search /> }.into_any()
    };
    view! {
        <div class="view teams-page">
            <header class="row">
                <h1>{title}</h1>
                <span class="dim">{text.note}</span>
                <span class="row end">
                    <a class="btn" href=routes::policies(&Default::default()).to_string()>
                        {text.policies}
                    </a>
                    {onboard}
                </span>
            </header>
            <section class="panel" aria-label=title>
                {filters}
                {list}
            </section>
        </div>
    }
}

#[component]
fn Filters(search: String) -> impl IntoView {
    let text = &messages().team;
    let export = routes::teams_csv(&search).to_string();
    view! {
        <form
            class="filters"
            role="search"
            aria-label=messages().shell.teams
            method="get"
            action=routes::teams().to_string()
        >
            <input
                class="in"
                type="search"
                name="q"
                value=search
                placeholder=text.search
                aria-label=text.search
            />
            <button class="btn s">{text.find}</button>
            <a class="btn plain s end" rel="external" download="" href=export>
                {text.export}
            </a>
        </form>
    }
}

#[component]
fn Table(teams: Paged<Team>, search: String) -> impl IntoView {
    let text = &messages().team;
    let pager = pager(&teams, |page| {
        routes::teams_with(&TeamsQuery { q: search.clone(), page }).to_string()
    });
    let has_nested = teams.rows.iter().any(|wide| {
        teams.rows.iter().any(|team| team.scope != wide.scope && wide.scope.contains(&team.scope))
    });
    let columns = Resource::iter()
        .map(|resource| view! { <th scope="col">{(text.resource)(resource)}</th> })
        .collect_view();
    let rows = teams.rows.into_iter().map(|team| view! { <Row team /> }).collect_view();
    view! {
        <div class="scroll" tabindex="0" role="group" aria-label=text.note>
            <table class="tbl">
                <caption class="vh">{text.note}</caption>
                <thead>
                    <tr>
                        <th scope="col">{text.team}</th>
                        {columns}
                    </tr>
                </thead>
                <tbody>{rows}</tbody>
            </table>
        </div>
        {has_nested.then(|| view! { <p class="body dim small">{text.nested}</p> })}
        {pager}
    }
}

#[component]
fn Row(team: Team) -> impl IntoView {
    let scope = (!team.name.is_empty())
        .then(|| view! { <div class="dim small">{team.scope.to_string()}</div> });
    let stale = (!team.usage.is_current).then(|| {
        view! {
            <div>
                <Badge shape=Shape::Unknown label=messages().team.stale />
            </div>
        }
    });
    let cells =
        Resource::iter().map(|resource| view! { <td>{gauge(&team, resource)}</td> }).collect_view();
    view! {
        <tr>
            <th scope="row">
                <a class="go" href=routes::team(&team.scope).to_string()>
                    {team.title()}
                </a>
                {scope}
                {stale}
            </th>
            {cells}
        </tr>
    }
}

fn pager<T>(list: &Paged<T>, page_url: impl Fn(String) -> String) -> AnyView {
    let offset = (list.page - 1) * PAGE_SIZE;
    let end = offset + list.rows.len();
    let previous = (list.page > 1).then(|| page_url((list.page - 1).to_string()));
    let next = (end < list.total).then(|| page_url((list.page + 1).to_string()));
    let summary = (messages().operation.range)(offset as u64 + 1, end as u64, list.total as u64);
    view! { <Pager summary previous next /> }.into_any()
}
