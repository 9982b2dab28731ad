//! The quorum bar. The voters left of the divider are needed for a quorum, and those right of it
//! are spare. Observers are shown separately.

use leptos::{either::Either, prelude::*};
use menagerie_model::{QuorumBar, VoterState};

use crate::i18n::messages;

/// Returns a cell's CSS class.
const fn cell_class(cell: VoterState) -> &'static str {
    match cell {
        VoterState::Leader => "lead",
        VoterState::Follower => "",
        VoterState::Lagging => "lag",
        VoterState::Syncing => "sync",
        VoterState::Electing => "elect",
        VoterState::Down => "down",
        VoterState::Unknown => "unk",
        VoterState::Stopped => "gone",
        VoterState::Planned => "next",
    }
}

/// Returns the divider's colour, or `None` if there are spare voters or the state is unknown.
fn tone(bar: &QuorumBar) -> Option<&'static str> {
    let is_inactive = |cell: &VoterState| {
        matches!(cell, VoterState::Unknown | VoterState::Stopped | VoterState::Planned)
    };
    match bar.fault_tolerance() {
        _ if bar.voters.iter().all(is_inactive) => None,
        None => Some("down"),
        Some(0) if bar.voters.len() > 1 => Some("risk"),
        Some(_) => None,
    }
}

fn render_cells(cells: &[VoterState]) -> impl IntoView + use<> {
    cells.iter().map(|cell| view! { <b class=cell_class(*cell)></b> }).collect_view()
}

fn split_voters(bar: &QuorumBar) -> (&[VoterState], &[VoterState]) {
    bar.voters.split_at(usize::from(bar.needed).min(bar.voters.len()))
}

/// The bar at the size of a table row. Plans use `medium`.
#[component]
pub fn QuorumBarView(bar: QuorumBar, #[prop(optional)] medium: bool) -> impl IntoView {
    let (needed, spare) = split_voters(&bar);
    let spare = (!spare.is_empty()).then(|| view! { <span>{render_cells(spare)}</span> });
    let observers = (!bar.observers.is_empty())
        .then(|| view! { <span class="obs">{render_cells(&bar.observers)}</span> });
    view! {
        <span
            class=if medium { "qs md" } else { "qs" }
            data-s=tone(&bar)
            role="img"
            aria-label=(messages().quorum_bar.describe)(&bar)
        >
            <span>{render_cells(needed)}</span>
            <i></i>
            {spare}
            {observers}
        </span>
    }
}

/// The large bar at the top of a page, with labelled brackets below.
#[component]
pub fn LargeQuorumBar(bar: QuorumBar) -> impl IntoView {
    let text = &messages().quorum_bar;
    let (needed, spare) = split_voters(&bar);
    let spare =
        (!spare.is_empty()).then(|| labelled_group("", render_cells(spare), (text.spare)(&bar)));
    let count = bar.observers.len() as u64;
    let observers = (count > 0)
        .then(|| labelled_group("obs", render_cells(&bar.observers), (text.observers)(count)));
    view! {
        <span class="qs lg" data-s=tone(&bar) role="img" aria-label=(text.describe)(&bar)>
            {labelled_group("", render_cells(needed), (text.needed)(&bar))}
            <i></i>
            {spare}
            {observers}
        </span>
    }
}

fn labelled_group(class: &'static str, cells: impl IntoView, label: String) -> impl IntoView {
    view! {
        <span class=class>
            <span class="cells">{cells}</span>
            <em>{label}</em>
        </span>
    }
}

/// A single member's cell, shown next to the name of its role.
#[component]
pub fn MemberCell(cell: VoterState, votes: bool) -> impl IntoView {
    let cell = view! { <b class=cell_class(cell)></b> };
    let group = if votes {
        Either::Left(view! { <span>{cell}</span> })
    } else {
        Either::Right(view! { <span class="obs">{cell}</span> })
    };
    view! {
        <span class="qs" aria-hidden="true">
            {group}
        </span>
    }
}

/// Explains the symbols of the bar.
#[component]
pub fn QuorumLegend() -> impl IntoView {
    let text = &messages().quorum_bar;
    let voters =
        text.legend.into_iter().map(|(cell, label)| legend_item(cell, true, label)).collect_view();
    view! {
        <ul class="legend" aria-label=messages().fleet.quorum>
            {voters}
            {legend_item(VoterState::Follower, false, text.observer)}
            <li>
                <span class="qs" aria-hidden="true">
                    <i></i>
                </span>
                {text.divider}
            </li>
        </ul>
    }
}

fn legend_item(cell: VoterState, votes: bool, label: &'static str) -> impl IntoView {
    view! {
        <li>
            <MemberCell cell votes />
            {label}
        </li>
    }
}
