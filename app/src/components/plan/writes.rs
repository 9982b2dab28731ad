//! A plan's writes as diffs. Long ones start collapsed.

use leptos::prelude::*;
use menagerie_model::plan::{DiffLine, Write};

use crate::{
    i18n::messages,
    ui::{Icon, IconName, Panel},
};

/// Diffs with more lines than this start collapsed.
const MAX_EXPANDED_LINES: usize = 30;

/// All writes, in step order.
#[component]
pub fn Writes(writes: Vec<Write>, steps: u16) -> impl IntoView {
    let text = &messages().plan;
    let note = (text.writes_count)(writes.len() as u64);
    let lines = writes.into_iter().map(|write| write_diff(write, steps)).collect_view();
    view! {
        <Panel id="writes" title=text.writes note=note>
            <div class="diff" role="group" aria-labelledby="writes" tabindex="0">{lines}</div>
            <footer class="more"><span>{text.writes_note}</span></footer>
        </Panel>
    }
}

fn write_diff(write: Write, steps: u16) -> impl IntoView {
    let text = &messages().plan;
    let title = (text.in_step)(&write.object, write.step + 1, steps);
    let is_short = write.lines.len() <= MAX_EXPANDED_LINES;
    let length = (!is_short).then(|| (text.lines)(write.lines.len() as u64));
    let lines = write.lines.into_iter().map(diff_line).collect_view();
    view! {
        <details open=is_short>
            <summary><Icon name=IconName::Right/><span>{title}</span><span class="dim">{length}</span></summary>
            <div class="lines">{lines}</div>
        </details>
    }
}

/// Renders one line of a diff.
pub fn diff_line(line: DiffLine) -> impl IntoView {
    let (class, text) = match line {
        DiffLine::Same(text) => ("", text),
        DiffLine::Added(text) => ("a", text),
        DiffLine::Removed(text) => ("d", text),
    };
    view! { <span class=class>{text}</span> }
}
