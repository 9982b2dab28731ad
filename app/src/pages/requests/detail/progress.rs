//! The progress of a bulk change, with the buttons that pause, continue and abort it.

use leptos::prelude::*;
use menagerie_model::{
    operations::{ControlRequest, OperationRow},
    requests::bulk::{BulkItem, ItemState},
};
use menagerie_routes as routes;
use menagerie_view::requests::bulk::page::BulkProgress;

use crate::{
    adaptations::erased,
    i18n::messages,
    ui::{Badge, Panel, Shape},
};

pub fn items(progress: &BulkProgress) -> Option<AnyView> {
    let text = &messages().bulk;
    let bulk = progress.request.subject.bulk()?;
    let canary = bulk.items.iter().position(|item| item.state != ItemState::Unchanged);
    let rows = bulk
        .items
        .iter()
        .enumerate()
        .map(|(index, item)| item_row(item, canary == Some(index), &progress.operations))
        .collect_view();
    let done = bulk.count(ItemState::Succeeded) + bulk.count(ItemState::Unchanged);
    let note = (text.done)(done, bulk.items.len());
    Some(erased(view! {
        <Panel id="progress" title=text.progress note>
            <ol class="bulk-items">{rows}</ol>
        </Panel>
    }))
}

fn item_row(item: &BulkItem, is_canary: bool, operations: &[OperationRow]) -> AnyView {
    let text = &messages().bulk;
    let (shape, label) = if item.is_aborted {
        (Shape::Stopped, text.aborted)
    } else {
        (item.state.into(), (text.state)(item.state))
    };
    let steps = operations
        .iter()
        .find(|row| item.operation.as_ref() == Some(&row.id))
        .map(messages().fleet.progress);
    let operation = item.operation.as_ref().map(|id| routes::operation(id).to_string());
    let cause = item.cause.as_ref().map(messages().request.cause);
    erased(view! {
        <li>
            <div class="row">
                <a href=routes::ensemble(&item.ensemble).to_string()>{item.ensemble.to_string()}</a>
                {is_canary.then(|| view! { <span class="tag">{text.canary}</span> })}
                <span class="row end">
                    <span class="soft">{steps}</span>
                    {operation
                        .map(|href| view! { <a href=href>{messages().request.open_operation}</a> })}
                    <Badge shape label />
                </span>
            </div>
            {cause.map(|cause| view! { <p class="soft">{cause}</p> })}
        </li>
    })
}

pub fn controls(progress: &BulkProgress) -> Option<AnyView> {
    let text = &messages().bulk;
    if progress.controls.is_empty() {
        return None;
    }
    let button = |control: ControlRequest| {
        let target = routes::control_bulk(&progress.request.id, control).to_string();
        let class = if control == ControlRequest::Abort { "btn danger" } else { "btn" };
        view! {
            <form method="post" action=target>
                <button class=class>{(text.control)(control)}</button>
            </form>
        }
    };
    let buttons = progress.controls.iter().copied().map(button).collect_view();
    Some(erased(view! {
        <Panel id="controls" title=text.controls>
            <div class="body stack">
                <p class="soft">{text.controls_hint}</p>
                <div class="row">{buttons}</div>
            </div>
        </Panel>
    }))
}
