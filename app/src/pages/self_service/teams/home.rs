//! A team's home page: its use against its ceilings, its ensembles and its open requests.

use leptos::prelude::*;
use menagerie_i18n::self_service::team::amount;
use menagerie_model::{
    IntoEnumIterator,
    access::Scope,
    alerts::receiver::{ReceiverKind, Topic},
    self_service::capacity::Resource,
};
use menagerie_routes as routes;
use menagerie_view::{
    actions::create::CreateForm,
    alerts::receiver::ReceiverForm,
    requests::page::{RequestQuery, RequestView, RequestsPage},
    self_service::team::{EnsembleUsage, Paged, Team, TeamPage, TeamQuery, UsageState},
};

use super::{gauge::gauge, pager};
use crate::{
    components::{PageTitle, RequestTable},
    i18n::{language, messages},
    server_fns,
    state::{subscribe_layout, use_query},
    ui::{Badge, Empty, IconName, Loaded, Note, Panel, Shape},
};

const COLUMNS: [Resource; 4] =
    [Resource::Members, Resource::Cpu, Resource::Memory, Resource::Storage];

#[component]
pub fn TeamHome() -> impl IntoView {
    let text = &messages().team;
    let query = use_query::<TeamQuery>();
    let page = server_fns::page_resource(move || query.get(), server_fns::get_team);
    let now = |page: &Option<TeamPage>| page.as_ref().map(|page| page.requests.now);
    let body = move |page: Option<TeamPage>| {
        subscribe_layout();
        match page {
            Some(page) => view! { <Body page /> }.into_any(),
            None => view! { <NoTeam /> }.into_any(),
        }
    };
    view! {
        <PageTitle text=text.team />
        <Loaded resource=page now view=body />
    }
}

#[component]
fn NoTeam() -> impl IntoView {
    let text = &messages().team;
    view! {
        <h1>{text.team}</h1>
        <section class="panel">
            <Empty icon=IconName::User title=text.no_match detail=text.empty_detail>
                <a class="btn" href=routes::teams().to_string()>
                    {text.all_teams}
                </a>
            </Empty>
        </section>
    }
}

#[component]
fn Body(page: TeamPage) -> impl IntoView {
    let text = &messages().team;
    let TeamPage { team, ensembles, requests, can_create, has_request_receiver, can_add_receiver } =
        page;
    let scope = team.scope.clone();
    let create_url = routes::create(&CreateForm::default().located_in(&scope)).to_string();
    let create = can_create.then(|| {
        view! {
            <a class="btn primary" href=create_url>
                {messages().create.title}
            </a>
        }
    });
    let stale = (!team.usage.is_current)
        .then(|| view! { <Note shape=Shape::Unknown title=text.stale detail=text.stale_detail /> });
    let no_receiver = (!has_request_receiver).then(|| receiver_warning(&scope, can_add_receiver));
    view! {
        <div class="view teams-page">
            <header class="row">
                <h1>{team.title()}</h1>
                {(!team.name.is_empty())
                    .then(|| view! { <span class="dim">{scope.to_string()}</span> })}
                <span class="row end">
                    <a class="btn" href=routes::policy(&scope).to_string()>
                        {text.policy}
                    </a>
                    {create}
                </span>
            </header>
            {stale}
            {no_receiver}
            <Usage team />
            <Ensembles ensembles scope=scope.clone() />
            <OpenRequests requests scope />
        </div>
    }
}

fn receiver_warning(scope: &Scope, can_add: bool) -> AnyView {
    let text = &messages().team;
    let form = ReceiverForm {
        scope: scope.to_string(),
        kind: ReceiverKind::Slack.as_str().into(),
        topics: Topic::Requests.into_str().into(),
        language: language().tag().into(),
        ..ReceiverForm::default()
    };
    let url = can_add.then(|| routes::receiver_form(&form).to_string());
    let label = messages().receivers.add;
    let action = move || {
        url.clone().map(|url| {
            view! {
                <a class="btn s" href=url>
                    {label}
                </a>
            }
        })
    };
    let detail = text.no_receiver_detail;
    view! { <Note shape=Shape::Warn title=text.no_receiver detail action /> }.into_any()
}

#[component]
fn Usage(team: Team) -> impl IntoView {
    let text = &messages().team;
    let item = |resource| {
        view! {
            <div>
                <dt class="soft">{(text.resource)(resource)}</dt>
                <dd>{gauge(&team, resource)}</dd>
            </div>
        }
    };
    let items = Resource::iter().map(item).collect_view();
    let has_contact = !team.contact.is_empty() && !team.ceilings.is_empty();
    let contact =
        has_contact.then(|| view! { <p class="dim small">{(text.contact)(&team.contact)}</p> });
    view! {
        <Panel id="use" title=text.usage note=text.usage_note>
            <div class="body stack">
                <dl class="uses">{items}</dl>
                {contact}
            </div>
        </Panel>
    }
}

#[component]
fn Ensembles(ensembles: Paged<EnsembleUsage>, scope: Scope) -> impl IntoView {
    let text = &messages().team;
    let title = (text.resource)(Resource::Ensembles);
    if ensembles.total == 0 {
        return view! {
            <Panel id="ensembles" title>
                <p class="body dim">{text.no_ensembles}</p>
            </Panel>
        }
        .into_any();
    }
    let column = &messages().operation.column;
    let pager = pager(&ensembles, |page| {
        routes::team_with(&TeamQuery { scope: scope.to_string(), page }).to_string()
    });
    let columns = COLUMNS
        .into_iter()
        .map(|resource| {
            view! {
                <th scope="col" class="n">
                    {(text.resource)(resource)}
                </th>
            }
        })
        .collect_view();
    let rows = ensembles.rows.into_iter().map(|row| view! { <Row row /> }).collect_view();
    view! {
        <Panel id="ensembles" title>
            <div class="scroll" tabindex="0" role="group" aria-label=title>
                <table class="tbl">
                    <caption class="vh">{title}</caption>
                    <thead>
                        <tr>
                            <th scope="col">{column.state}</th>
                            <th scope="col">{column.ensemble}</th>
                            <th scope="col" class="opt">
                                {column.cluster}
                            </th>
                            {columns}
                        </tr>
                    </thead>
                    <tbody>{rows}</tbody>
                </table>
            </div>
            {pager}
        </Panel>
    }
    .into_any()
}

#[component]
fn Row(row: EnsembleUsage) -> impl IntoView {
    let text = &messages().team;
    let EnsembleUsage { ensemble: name, state, used } = row;
    let (shape, label, href) = match state {
        UsageState::Exists(health, maintenance) => (
            Shape::for_health(health, maintenance),
            messages().health.status_label(health, maintenance),
            Some(routes::ensemble(&name)),
        ),
        UsageState::Reserved => (Shape::Wait, text.reserved, None),
        UsageState::KeptVolumes => (Shape::Stopped, text.kept_volumes, Some(routes::objects())),
    };
    let cells = COLUMNS
        .into_iter()
        .map(|resource| view! { <td class="n">{amount(resource, used.get(resource))}</td> })
        .collect_view();
    let title = view! {
        <span class="dim">{name.namespace} "/"</span>
        {name.name}
    };
    let title = match href {
        Some(href) => view! {
            <a class="go" href=href.to_string()>
                {title}
            </a>
        }
        .into_any(),
        None => title.into_any(),
    };
    view! {
        <tr>
            <td>
                <Badge shape label />
            </td>
            <th scope="row">{title}</th>
            <td class="opt soft">{name.cluster}</td>
            {cells}
        </tr>
    }
}

#[component]
fn OpenRequests(requests: RequestsPage, scope: Scope) -> impl IntoView {
    let text = &messages().team;
    let url = |selection: RequestView, before: String| {
        routes::requests(&RequestQuery {
            view: selection.into_str().into(),
            scope: scope.to_string(),
            before,
            ..RequestQuery::default()
        })
        .to_string()
    };
    let all = url(RequestView::All, String::new());
    let end = move || view! { <a href=all.clone()>{text.all_requests}</a> };
    let older = requests.next.map(|id| {
        view! {
            <div class="more">
                <a href=url(RequestView::Open, id.to_string())>{text.more_requests}</a>
            </div>
        }
    });
    let list = if requests.rows.is_empty() {
        view! { <p class="body dim">{text.no_requests}</p> }.into_any()
    } else {
        view! { <RequestTable rows=requests.rows now=requests.now /> }.into_any()
    };
    view! {
        <Panel id="requests" title=text.open_requests end>
            {list}
            {older}
        </Panel>
    }
}
