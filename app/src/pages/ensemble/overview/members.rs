//! The members table: each member's reported role, replication progress and placement. Polled
//! values carry their time and source.

use leptos::{either::Either, prelude::*};
use menagerie_i18n::number::latency;
use menagerie_model::{EnsembleKind, Member, VoterState};
use menagerie_view::ensemble::page::EnsemblePage;

use super::{
    PageState,
    member_menu::{MemberMenu, member_menu},
};
use crate::{
    adaptations::{erased, memo, reactive},
    components::{MemberCell, MemberName, ZxidText, shared_digits},
    i18n::messages,
    ui::{Age, Dash, Number, Panel, TimeOfDay},
};

#[component]
pub fn Members(state: PageState) -> impl IntoView {
    let text = &messages().ensemble;
    let name = state
        .with_untracked(|page| format!("{}/{}", page.status.name.namespace, page.status.name.name));
    let has_pods = state.with_untracked(|page| shows_pods(page.status.name.kind()));
    let menus = memo(move || {
        state.with(|page| {
            page.status
                .members
                .iter()
                .map(|member| MemberMenu::new(page, member))
                .collect::<Vec<_>>()
        })
    });
    let rows = reactive(move || {
        menus()
            .iter()
            .enumerate()
            .map(|(index, menu)| row(state, index, menu, has_pods))
            .collect::<Vec<_>>()
    });
    view! {
        <Panel id="members" title=text.members note=if has_pods { text.members_note } else { "" }>
            <div class="scroll" tabindex="0" role="group" aria-labelledby="members">
                <table class="tbl">
                    <caption class="vh">{(text.members_caption)(&name)}</caption>
                    <Columns has_pods />
                    <tbody>{rows}</tbody>
                </table>
            </div>
        </Panel>
    }
}

const fn shows_pods(kind: EnsembleKind) -> bool {
    match kind {
        EnsembleKind::Kubernetes | EnsembleKind::Tenant => true,
        EnsembleKind::ByAddress => false,
    }
}

#[component]
fn Columns(has_pods: bool) -> impl IntoView {
    let text = &messages().ensemble;
    let columns = &messages().ensemble.column;
    view! {
        <thead>
            <tr>
                <th scope="col">{columns.member}</th>
                <th scope="col">{columns.role}</th>
                <th scope="col">{if has_pods { columns.pod } else { columns.address }}</th>
                <th scope="col">{columns.zxid}</th>
                <th scope="col" class="n">
                    {columns.behind}
                </th>
                <th scope="col" class="n">
                    <abbr title=text.latency_hint>{columns.latency}</abbr>
                </th>
                <th scope="col" class="n">
                    {columns.waiting}
                </th>
                <th scope="col" class="n">
                    {columns.clients}
                </th>
                {has_pods
                    .then(|| {
                        view! {
                            <th scope="col">{columns.node}</th>
                            <th scope="col">{columns.volume}</th>
                            <th scope="col" class="n">
                                {columns.restarts}
                            </th>
                        }
                    })}
                <th scope="col" class="n">
                    {columns.polled}
                </th>
            </tr>
        </thead>
    }
}

fn row(state: PageState, index: usize, menu: &MemberMenu, has_pods: bool) -> AnyView {
    let tone = move || match state
        .try_with(|page| page.status.members.get(index).map(|member| member.voter_state))
        .flatten()
    {
        Some(VoterState::Down) => Some("down"),
        Some(VoterState::Lagging) => Some("risk"),
        _ => None,
    };
    let cells = reactive(move || {
        state
            .try_with(|page| page.status.members.get(index).map(|member| cells(page, member)))
            .flatten()
    });
    let myid = menu.myid;
    let menu = has_pods.then(|| member_menu(menu));
    erased(view! {
        <tr data-s=tone>
            <th scope="row">
                <div class="row rolec">
                    <MemberName myid />
                    {menu}
                </div>
            </th>
            {cells}
        </tr>
    })
}

fn cells(page: &EnsemblePage, member: &Member) -> impl IntoView + use<> {
    let zxids: Vec<_> = page
        .status
        .members
        .iter()
        .filter_map(|m| m.srvr.as_ref())
        .map(|sample| sample.value.zxid)
        .collect();
    let shared = shared_digits(&zxids);
    let now = page.now;
    let text = &messages().ensemble;
    let sample = member.srvr.as_ref();
    // An unreachable member's last response is used only for its age, because its figures are
    // stale.
    let behind = if member.state.is_serving() { member.behind.map(u64::from) } else { None };
    let srvr = if member.state.is_serving() { sample.map(|sample| &sample.value) } else { None };
    let has_pods = shows_pods(page.status.name.kind());
    let facts = member.facts.as_deref();
    let age = sample.map(|sample| {
        view! {
            <span title=(text.source_note)(sample.from, sample.at)>
                <Age at=sample.at now />
            </span>
        }
    });
    let is_out = !member.state.is_serving();
    let since = if is_out {
        member
            .since
            .map(|at| view! { <span class="why">{text.since} " " <TimeOfDay at now /></span> })
    } else {
        None
    };
    let phase = (is_out && has_pods)
        .then(|| facts.map_or_else(|| text.no_pod.to_owned(), text.phase))
        .map(|phase| view! { <span class="why">{phase}</span> });
    view! {
        <td>
            <Role member=member.clone() />
            {since}
        </td>
        <td>
            <span class="mono" title=member.pod.clone()>
                {member.pod.clone()}
            </span>
            {phase}
        </td>
        <td>
            {srvr
                .map(|s| view! { <ZxidText zxid=s.zxid shared /> })
                .map_or(Either::Left(view! { <Dash /> }), Either::Right)}
        </td>
        <td class="n">
            <Number value=behind />
        </td>
        <td class="n">
            {srvr
                .map(|s| latency(s.latency_avg_ms))
                .map_or(Either::Left(view! { <Dash /> }), Either::Right)}
        </td>
        <td class="n">
            <Number value=srvr.map(|s| s.outstanding) />
        </td>
        <td class="n">
            <Number value=member.clients().map(u64::from) />
        </td>
        {has_pods
            .then(|| {
                view! {
                    <td class="soft">
                        {facts
                            .and_then(|f| f.node.clone())
                            .map_or(Either::Left(view! { <Dash /> }), Either::Right)}
                    </td>
                    <td class="soft">
                        {(text.storage_text)(member)
                            .map_or(Either::Left(view! { <Dash /> }), Either::Right)}
                    </td>
                    <td class="n">
                        <Number value=facts.map(|f| u64::from(f.restarts)) />
                    </td>
                }
            })}
        <td class="n dim">{age.map_or(Either::Left(view! { <Dash /> }), Either::Right)}</td>
    }
}

#[component]
fn Role(member: Member) -> impl IntoView {
    let text = &messages().health;
    let role = (text.member)(member.state);
    let is_lagging = member.voter_state == VoterState::Lagging;
    let (class, tone) = match member.state {
        _ if member.voter_state == VoterState::Down => ("state", Some("down")),
        _ if is_lagging => ("state", Some("risk")),
        _ => ("state quiet", None),
    };
    let label = if is_lagging { (messages().ensemble.lagging)(role) } else { role.into() };
    view! {
        <span class="row nb rolec">
            <MemberCell cell=member.voter_state votes=member.votes() />
            <span class=class data-s=tone>
                {label}
            </span>
        </span>
    }
}
