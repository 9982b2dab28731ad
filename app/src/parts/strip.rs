//! The quorum bar. The voters left of the divider are needed for a quorum, and those right of it are spare. Observers are shown separately.

use leptos::{either::Either, prelude::*};
use menagerie_model::{Cell, Strip};

use crate::i18n::words;

/// Returns a cell's CSS class.
const fn class(cell: Cell) -> &'static str {
    match cell {
        Cell::Leader => "lead",
        Cell::Follower => "",
        Cell::Lagging => "lag",
        Cell::Syncing => "sync",
        Cell::Electing => "elect",
        Cell::Down => "down",
        Cell::Unknown => "unk",
        Cell::Stopped => "gone",
        Cell::Planned => "next",
    }
}

/// Returns the divider's colour, or `None` if there are spare voters or the state is unknown.
fn tone(strip: &Strip) -> Option<&'static str> {
    let silent = |cell: &Cell| matches!(cell, Cell::Unknown | Cell::Stopped | Cell::Planned);
    match strip.survives() {
        _ if strip.voters.iter().all(silent) => None,
        None => Some("down"),
        Some(0) if strip.voters.len() > 1 => Some("risk"),
        Some(_) => None,
    }
}

fn cells(cells: &[Cell]) -> impl IntoView + use<> {
    cells.iter().map(|cell| view! { <b class=class(*cell)></b> }).collect_view()
}

fn sides(strip: &Strip) -> (&[Cell], &[Cell]) {
    strip.voters.split_at(usize::from(strip.needed).min(strip.voters.len()))
}

/// The bar at the size of a table row. Plans use `medium`.
#[component]
pub fn QuorumStrip(strip: Strip, #[prop(optional)] medium: bool) -> impl IntoView {
    let (needed, spare) = sides(&strip);
    let spare = (!spare.is_empty()).then(|| view! { <span>{cells(spare)}</span> });
    let observers = (!strip.observers.is_empty()).then(|| view! { <span class="obs">{cells(&strip.observers)}</span> });
    view! {
        <span class=if medium { "qs md" } else { "qs" } data-s=tone(&strip) role="img" aria-label=(words().strip.says)(&strip)>
            <span>{cells(needed)}</span>
            <i></i>
            {spare}
            {observers}
        </span>
    }
}

/// The large bar at the top of a page, with labelled brackets below.
#[component]
pub fn LargeStrip(strip: Strip) -> impl IntoView {
    let w = &words().strip;
    let (needed, spare) = sides(&strip);
    let spare = (!spare.is_empty()).then(|| side("", cells(spare), (w.spare)(&strip)));
    let count = strip.observers.len() as u64;
    let observers = (count > 0).then(|| side("obs", cells(&strip.observers), (w.observers)(count)));
    view! {
        <span class="qs lg" data-s=tone(&strip) role="img" aria-label=(w.says)(&strip)>
            {side("", cells(needed), (w.needed)(&strip))}
            <i></i>
            {spare}
            {observers}
        </span>
    }
}

fn side(class: &'static str, cells: impl IntoView, label: String) -> impl IntoView {
    view! {
        <span class=class>
            <span class="cells">{cells}</span>
            <em>{label}</em>
        </span>
    }
}

/// A single member's cell, shown next to the name of its role.
#[component]
pub fn MemberCell(cell: Cell, votes: bool) -> impl IntoView {
    let cell = view! { <b class=class(cell)></b> };
    let place = if votes { Either::Left(view! { <span>{cell}</span> }) } else { Either::Right(view! { <span class="obs">{cell}</span> }) };
    view! { <span class="qs" aria-hidden="true">{place}</span> }
}
