//! The four steps of an open move.

use leptos::prelude::*;
use menagerie_i18n::Explained;
use menagerie_model::{
    OperationId,
    moves::{Move, MoveControl, MoveStage, TimedCopy},
};
use menagerie_routes as routes;
use menagerie_view::moves::MoveStatus;

use crate::{
    adaptations::erased,
    components::connected_clients,
    i18n::{messages, punctuation},
    ui::{CopyButton, Note, Panel, Shape},
};

pub fn render_stage(status: &MoveStatus) -> AnyView {
    let state = &status.state;
    let Explained { title, detail } =
        (messages().moves.stage)(state.stage, &state.target.to_string());
    let shape = match state.stage {
        MoveStage::Rehearsing | MoveStage::Copying | MoveStage::Waiting => Shape::Wait,
        MoveStage::Switching | MoveStage::Done => Shape::Ok,
        MoveStage::Cancelled => Shape::Unknown,
    };
    let href = routes::ensemble(&state.target).to_string();
    let action = ViewFn::from(move || {
        view! {
            <a class="btn s" href=href.clone()>
                {messages().moves.target}
            </a>
        }
    });
    let failure = state.failure.as_ref().map(|cause| {
        let title = (messages().request.cause)(cause);
        view! { <Note shape=Shape::Down title detail="" /> }
    });
    erased(view! {
        <Note shape title detail action />
        {failure}
    })
}

pub fn render_steps(status: &MoveStatus) -> AnyView {
    let text = &messages().moves;
    let steps = [
        ("move-rehearse", text.steps.rehearse, render_rehearsal(status)),
        ("move-stop", text.steps.stop, render_stop(status)),
        ("move-copy", text.steps.copy, render_copy(status)),
        ("move-switch", text.steps.switch, render_switch(status)),
    ];
    let steps = steps.into_iter().map(|(id, title, step)| {
        view! {
            <Panel id title>
                <div class="body stack tight">{step}</div>
            </Panel>
        }
    });
    let refresh = routes::moves::page(&status.state.source, &Default::default()).to_string();
    erased(view! {
        {steps.collect_view()}
        <div class="row">
            <a class="btn" rel="external" href=refresh>
                {messages().backups.refresh}
            </a>
            {render_control(&status.state, MoveControl::Cancel)}
            <span class="soft">{text.cancel_hint}</span>
        </div>
    })
}

fn render_rehearsal(status: &MoveStatus) -> AnyView {
    let text = &messages().moves;
    let state = &status.state;
    let Explained { title: method, detail } = (text.method)(state.method);
    erased(view! {
        <p class="soft">{method}{punctuation().space}{detail}</p>
        {state.rehearsal.map(|rehearsal| render_result(rehearsal, text.rehearsed))}
        {(state.stage == MoveStage::Rehearsing).then(|| render_operations(status))}
        {render_control(state, MoveControl::Rehearse)}
    })
}

fn render_stop(status: &MoveStatus) -> AnyView {
    let connected =
        if status.state.stage == MoveStage::Waiting { render_connected(status) } else { None };
    erased(view! {
        <p class="soft">{messages().moves.stop_hint}</p>
        {connected}
    })
}

fn render_connected(status: &MoveStatus) -> Option<AnyView> {
    Some(connected_clients(messages().moves.connected, status.connected.as_ref()?))
}

fn render_copy(status: &MoveStatus) -> AnyView {
    let text = &messages().moves;
    let state = &status.state;
    let hint =
        if state.stage == MoveStage::Switching { text.copy_again_hint } else { text.copy_hint };
    erased(view! {
        {state.copy.map(|copy| render_result(copy, text.copied))}
        <p class="soft">{hint}</p>
        {(state.stage == MoveStage::Copying).then(|| render_operations(status))}
        {render_control(state, MoveControl::Copy)}
    })
}

fn render_switch(status: &MoveStatus) -> AnyView {
    let text = &messages().moves;
    let state = &status.state;
    let hint = view! { <p class="soft">{text.switch_hint}</p> };
    if state.stage != MoveStage::Switching {
        return erased(hint);
    }
    let connect_string = status.connect_string.clone().map(|connect_string| {
        view! {
            <h3>{text.connect_string}</h3>
            <p class="row">
                <code>{connect_string.clone()}</code>
                <CopyButton text=connect_string />
            </p>
            <p class="soft">{text.connect_string_hint}</p>
        }
    });
    let seen = (!state.clients.is_empty()).then(|| {
        view! {
            <h3>{text.must_restart}</h3>
            <p class="mono">{state.clients.join(", ")}</p>
        }
    });
    erased((
        hint,
        connect_string,
        seen,
        render_connected(status),
        render_control(state, MoveControl::Finish),
    ))
}

fn render_result(copy: TimedCopy, describe: fn(u64, &str) -> String) -> AnyView {
    let duration = (messages().time.duration)(copy.duration_ms.next_multiple_of(1_000));
    erased(view! {
        <p>
            {describe(copy.znodes, &duration)}
            <span class="dim">" · "{copy.ended_at.format_utc()}</span>
        </p>
    })
}

fn render_operations(status: &MoveStatus) -> AnyView {
    let text = &messages().moves;
    let link = |id: &OperationId, label: &'static str| {
        view! { <a href=routes::operation(id).to_string()>{label}</a> }
    };
    let own = status.own_operation.as_ref().map(|id| link(id, text.follow));
    let restore = status.state.operation.as_ref().map(|id| link(id, text.restore));
    erased(view! { <p class="row">{own}{restore}</p> })
}

/// Renders a button, if the control is possible now.
fn render_control(state: &Move, control: MoveControl) -> Option<AnyView> {
    state.stage_after(control)?;
    let text = &messages().moves;
    let (label, is_next) = match control {
        MoveControl::Copy if state.stage == MoveStage::Switching => (text.copy_again, false),
        MoveControl::Copy | MoveControl::Finish => ((text.control)(control), true),
        MoveControl::Rehearse => ((text.control)(control), state.rehearsal.is_none()),
        MoveControl::Cancel => ((text.control)(control), false),
    };
    let action = routes::moves::control(&state.source, control).to_string();
    Some(erased(view! {
        <form method="post" action=action>
            <button class="btn" class:primary=is_next>
                {label}
            </button>
        </form>
    }))
}
