//! The ensemble's state at the selected time, and the changes that preceded it.

use leptos::prelude::*;
use menagerie_i18n::timeline::quantity;
use menagerie_model::{
    Timestamp,
    ensemble::{
        log_page::LogQuery,
        past::{PastMember, PastState},
        series::{Metric, Series},
        timeline::Then,
    },
    timestamp::MINUTE,
};
use menagerie_routes as routes;

use super::{Shown, entries::EntryList};
use crate::{
    i18n::words,
    parts::{MemberCell, QuorumStrip},
    ui::{Dash, Mark, Panel, Shape},
};

#[component]
pub(super) fn AsItWas(shown: Shown, then: Then) -> impl IntoView {
    let (w, Then { at, state, numbers, suspects }) = (&words().timeline, then);
    let links = shown.page.with_value(|page| {
        let logs = routes::logs(&page.ensemble, &LogQuery { before: at.plus_ms(1_000).rfc3339(), ..LogQuery::default() });
        let step = |ms, label| Some(at.plus_ms(ms)).filter(|at| *at <= page.now).map(|at| (shown.link(Some(at)), label));
        [step(-MINUTE, w.earlier), step(MINUTE, w.later), page.can_read_logs.then(|| (logs.to_string(), w.logs))]
    });
    let end = ViewFn::from(move || {
        links.clone().into_iter().flatten().map(|(href, label)| view! { <a class="btn s" href=href>{label}</a> }).collect_view()
    });
    let state = match state {
        Some(state) => view! { <State state numbers at/> }.into_any(),
        None => view! { <p class="more">{w.unrecorded}</p> }.into_any(),
    };
    view! {
        <Panel id="then" title=at.exact() end>{state}</Panel>
        <Panel id="suspects" title=w.suspects note=w.suspects_note><EntryList shown entries=suspects/></Panel>
    }
}

#[component]
fn State(state: PastState, numbers: Series, at: Timestamp) -> impl IntoView {
    let (w, shape) = (words(), Shape::of(state.health, state.underway));
    let metrics: Vec<Metric> = Metric::charted().filter(|metric| numbers.of(*metric).next().is_some()).collect();
    let heads = metrics.iter().map(|metric| view! { <th scope="col" class="n">{w.timeline.metric(*metric)}</th> }).collect_view();
    let serious = state.findings.iter().filter(|finding| finding.severity().needs_attention());
    let findings: Vec<String> = serious.map(|finding| (w.finding.fact)(finding, at)).collect();
    let rows = state.members.into_iter().map(|member| row(member, &metrics, &numbers)).collect_view();
    let column = &w.ensemble.column;
    view! {
        <p class="row was">
            <span class="state" data-s=shape.key()><Mark shape/>{w.health.of(state.health, state.underway)}</span>
            <QuorumStrip strip=state.strip medium=true/>
            <span class="soft">{findings.join(" ")}</span>
        </p>
        <div class="scroll" tabindex="0" role="group" aria-labelledby="then">
            <table class="tbl">
                <thead>
                    <tr>
                        <th scope="col" class="n"><abbr title=w.ensemble.myid>"#"</abbr></th>
                        {[column.role, column.pod, column.node].map(|head| view! { <th scope="col">{head}</th> })}
                        {heads}
                    </tr>
                </thead>
                <tbody>{rows}</tbody>
            </table>
        </div>
    }
}

fn row(member: PastMember, metrics: &[Metric], numbers: &Series) -> impl IntoView + use<> {
    let cell = |metric: &Metric| {
        let value = numbers.of(*metric).find(|line| line.myid == member.myid && member.state.serves()).and_then(|line| line.values[0]);
        view! { <td class="n">{value.map(|value| quantity(*metric, value))}{value.is_none().then(|| view! { <Dash/> })}</td> }
    };
    let cells = metrics.iter().map(cell).collect_view();
    view! {
        <tr>
            <td class="n dim">{member.myid.to_string()}</td>
            <td><span class="row nb"><MemberCell cell=member.cell votes=member.votes/>{(words().health.member)(member.state)}</span></td>
            <th scope="row" class="mono">{member.pod}</th>
            <td class="soft">{member.node}</td>
            {cells}
        </tr>
    }
}
