//! An ensemble's row in the table. Updates replace its text in place, and never move it.

use leptos::{
    either::{Either, EitherOf3},
    prelude::*,
};
use menagerie_model::{EnsembleKind, Health, Timestamp};
use menagerie_routes as routes;
use menagerie_view::{fleet::FleetRow, requests::bulk::page::ENSEMBLES_PARAM};

use super::state::{Row, Summary};
use crate::{
    components::{OperationChip, QuorumBarView},
    i18n::{language, messages},
    ui::{Age, Badge, Dash, Number, Shape},
};

/// Renders a row, or takes its HTML from an earlier page. When a page is rendered again, few of its
/// rows have changed.
#[cfg(feature = "ssr")]
#[component]
pub fn RowView(row: Row, summary: RwSignal<Summary>, is_selectable: bool) -> impl IntoView {
    use menagerie_i18n::time::Span;
    use menagerie_model::{EnsembleName, Language};

    use crate::adaptations::{RenderCache, render_cached};

    /// Each entry takes about 2 kB.
    static CACHE: RenderCache<(EnsembleName, Language, bool), (FleetRow, String)> =
        RenderCache::with_capacity(1_000);
    let now = summary.with_untracked(|fleet| fleet.now);
    let row = row.row.get_untracked();
    // Nothing else in a row depends on the time.
    let age = (messages().time.span)(Span::between(row.since, now));
    let key = (row.name.clone(), language(), is_selectable);
    render_cached(&CACHE, key, (row, age), |(row, _)| {
        cells(row, false, !row.needs_attention(), is_selectable, now)
    })
}

#[cfg(not(feature = "ssr"))]
#[component]
pub fn RowView(row: Row, summary: RwSignal<Summary>, is_selectable: bool) -> impl IntoView {
    use crate::{
        adaptations::{memo, reactive},
        state::use_live,
    };

    let live = use_live();
    let loaded_at = summary.with_untracked(|fleet| fleet.now);
    // A row that starts without problems shows later ones within its current height, so the rows
    // below don't shift.
    let is_compact = row.row.with_untracked(|row| !row.needs_attention());
    // Read everything through one memo that this row owns. While another page of rows loads, this
    // row is still rendered but its signals are disposed, so no longer-lived signal may trigger it.
    let current = memo(move || {
        let current = row.row.get();
        let current = if let Some(since) = live.lost_since() {
            current.unknown_since(since)
        } else {
            current
        };
        (current, row.is_gone.get())
    });
    reactive(move || {
        let (row, is_gone) = current();
        cells(&row, is_gone, is_compact, is_selectable, loaded_at)
    })
}

fn cells(
    row: &FleetRow,
    is_gone: bool,
    is_compact: bool,
    is_selectable: bool,
    now: Timestamp,
) -> impl IntoView + use<> {
    let text = &messages().fleet;
    let needs_attention = row.needs_attention();
    let tone = (needs_attention && row.health == Health::NoQuorum).then_some("down");
    let reason =
        if is_gone { text.gone.to_owned() } else { language().select(&row.summary).clone() };
    let reason = (!reason.is_empty()).then(|| view! { <span class="why">{reason}</span> });
    let lag = row.lag.filter(|lag| *lag > 0 && needs_attention).map(|_| "");
    let checkbox = is_selectable.then(|| {
        view! {
            <label class="select">
                <input
                    type="checkbox"
                    form="selection"
                    name=ENSEMBLES_PARAM
                    value=row.name.to_string()
                    aria-label=row.name.to_string()
                />
            </label>
        }
    });
    view! {
        <tr data-s=tone class:gone=is_gone class:calm=is_compact>
            <td>
                {checkbox}
                <Badge
                    shape=Shape::for_health(row.health, row.maintenance)
                    label=messages().health.status_label(row.health, row.maintenance)
                />
            </td>
            <th scope="row">
                <a class="go" href=routes::ensemble(&row.name).to_string()>
                    <span class="ns">{row.name.namespace.clone()} "/"</span>
                    {row.name.name.clone()}
                </a>
                {reason}
            </th>
            <td>
                {has_members(row).then(|| view! { <QuorumBarView bar=row.quorum_bar.clone() /> })}
            </td>
            <td class="n opt" data-s=if needs_attention { margin_tone(row.health) } else { None }>
                {margin(row)}
            </td>
            <td class="n opt" data-lag=lag>
                <Number value=row.lag.map(u64::from) />
            </td>
            <td class="opt soft">{row.name.cluster.clone()}</td>
            <td class="opt o1 soft">{(messages().health.driver)(row.driver)}</td>
            <td class="opt o1 soft mono">
                {row.version.clone().map_or(Either::Left(view! { <Dash /> }), Either::Right)}
            </td>
            <td class="n opt o2">
                <Number value=row.znodes />
            </td>
            <td class="n opt o2">
                <Number value=row.clients.map(u64::from) />
            </td>
            <td class="n opt o3 soft">
                <Age at=row.since now />
            </td>
            <td class="opt">
                {row.operation.clone().map(|operation| view! { <OperationChip operation /> })}
            </td>
        </tr>
    }
}

const fn margin_tone(health: Health) -> Option<&'static str> {
    match health {
        Health::NoQuorum => Some("down"),
        Health::AtRisk => Some("risk"),
        Health::Degraded => Some("degraded"),
        _ => None,
    }
}

fn has_members(row: &FleetRow) -> bool {
    match row.name.kind() {
        EnsembleKind::Kubernetes | EnsembleKind::ByAddress => true,
        EnsembleKind::Tenant => false,
    }
}

/// Renders how many failures the ensemble tolerates or, without a quorum, how many more voters it
/// needs.
fn margin(row: &FleetRow) -> impl IntoView + use<> {
    let text = &messages().fleet;
    match (row.health, row.survives) {
        _ if !has_members(row) => EitherOf3::A(view! { <Dash /> }),
        (Health::Stopped, _) => EitherOf3::A(view! { <Dash /> }),
        (Health::NoQuorum, _) => {
            let quorum = row.quorum_bar.quorum();
            EitherOf3::B((text.voters_needed)(
                quorum.needed().saturating_sub(quorum.serving).max(1),
            ))
        }
        (_, Some(n)) => EitherOf3::B(n.to_string()),
        (_, None) => {
            let spoken = view! { <span class="vh">" " {messages().shell.unknown}</span> };
            EitherOf3::C(view! { <span>{text.unknown_margin}{spoken}</span> })
        }
    }
}
