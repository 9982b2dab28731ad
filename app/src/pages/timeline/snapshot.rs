//! The ensemble's state at the selected time, and the changes that preceded it.

use leptos::prelude::*;
use menagerie_i18n::timeline::quantity;
use menagerie_model::{
    Timestamp,
    timeline::{
        past::{PastMember, PastState},
        series::{Metric, Series},
    },
    timestamp::MINUTE,
};
use menagerie_routes as routes;
use menagerie_view::{ensemble::logs::LogQuery, timeline::PointInTime};

use super::{PageState, entries::entry_list};
use crate::{
    components::{MemberCell, MemberName, QuorumBarView},
    i18n::{messages, punctuation},
    ui::{Dash, Mark, Panel, Shape},
};

#[component]
pub(super) fn SnapshotView(timeline: PageState, snapshot: PointInTime) -> impl IntoView {
    let text = &messages().timeline;
    let PointInTime { at, state, metrics: series, suspects } = snapshot;
    let page = &timeline.page;
    let logs = routes::logs(
        &page.ensemble,
        &LogQuery { before: at.plus_ms(1_000).rfc3339(), ..LogQuery::default() },
    );
    let logs = page.can_read_logs.then(|| (logs.during(&page.window.query).to_string(), text.logs));
    let step = |ms, label| {
        let at = at.plus_ms(ms);
        (at <= page.window.now).then(|| (timeline.url_at(at), label))
    };
    let links = [step(-MINUTE, text.earlier), step(MINUTE, text.later), logs];
    let suspects = entry_list(&timeline, &suspects);
    let end = ViewFn::from(move || {
        links
            .clone()
            .into_iter()
            .flatten()
            .map(|(href, label)| {
                view! {
                    <a class="btn s" href=href>
                        {label}
                    </a>
                }
            })
            .collect_view()
    });
    let state = match state {
        Some(state) => view! { <State state series at /> }.into_any(),
        None => view! { <p class="more">{text.unrecorded}</p> }.into_any(),
    };
    view! {
        <Panel id="then" title=page.window.zone.format(at) end>
            {state}
        </Panel>
        <Panel id="suspects" title=text.likely_causes note=text.likely_causes_note>
            {suspects}
        </Panel>
    }
}

#[component]
fn State(state: PastState, series: Series, at: Timestamp) -> impl IntoView {
    let text = messages();
    let shape = Shape::for_health(state.health, state.maintenance);
    let metrics: Vec<Metric> =
        Metric::charted().filter(|metric| series.lines_for(*metric).next().is_some()).collect();
    let headings = metrics
        .iter()
        .map(|metric| {
            view! {
                <th scope="col" class="n">
                    {(text.timeline.metric)(*metric)}
                </th>
            }
        })
        .collect_view();
    let serious = state.findings.iter().filter(|finding| finding.severity().needs_attention());
    let findings: Vec<String> = serious.map(|finding| (text.finding.fact)(finding, at)).collect();
    let rows =
        state.members.into_iter().map(|member| row(member, &metrics, &series)).collect_view();
    let column = &text.ensemble.column;
    view! {
        <p class="row was">
            <span class="state" data-s=shape.into_str()>
                <Mark shape />
                {text.health.status_label(state.health, state.maintenance)}
            </span>
            <QuorumBarView bar=state.quorum_bar medium=true />
            <span class="soft">{punctuation().join(&findings)}</span>
        </p>
        <div class="scroll" tabindex="0" role="group" aria-labelledby="then">
            <table class="tbl">
                <thead>
                    <tr>
                        <th scope="col">{text.logs.member}</th>
                        {[column.role, column.pod, column.node]
                            .map(|heading| view! { <th scope="col">{heading}</th> })}
                        {headings}
                    </tr>
                </thead>
                <tbody>{rows}</tbody>
            </table>
        </div>
    }
}

fn row(member: PastMember, metrics: &[Metric], series: &Series) -> impl IntoView + use<> {
    let cell = |metric: &Metric| {
        let value = series
            .lines_for(*metric)
            .find(|line| line.myid == member.myid && member.state.is_serving())
            .and_then(|line| line.values[0]);
        view! {
            <td class="n">
                {value.map(|value| quantity(*metric, value))}
                {value.is_none().then(|| view! { <Dash /> })}
            </td>
        }
    };
    let cells = metrics.iter().map(cell).collect_view();
    view! {
        <tr>
            <th scope="row">
                <MemberName myid=member.myid />
            </th>
            <td>
                <span class="row nb">
                    <MemberCell cell=member.voter_state votes=member.votes />
                    {(messages().health.member)(member.state)}
                </span>
            </td>
            <td class="mono">{member.pod}</td>
            <td class="soft">{member.node}</td>
            {cells}
        </tr>
    }
}
