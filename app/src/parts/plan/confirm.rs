//! The form that confirms a plan with its fingerprint and a reason. It is a plain form, so it works without scripts. A blocked plan has no
//! form, and an outdated plan's can't be submitted.

use leptos::{either::Either, prelude::*};
use menagerie_model::plan::{Intent, Plan, PlanVerdict};

use super::{PlanAsk, command::Command};
use crate::{i18n::words, ui::textarea_text};

/// Names and values of hidden inputs.
pub type Hidden = Vec<(&'static str, String)>;

/// The maximum length of a stored reason.
const REASON_LIMIT: &str = "500";

/// The form or, for a blocked plan, only a link back.
#[component]
pub fn Confirm(plan: Plan, ask: PlanAsk, reason: RwSignal<String>, changed: Signal<bool>) -> impl IntoView {
    let w = &words().plan;
    let PlanAsk { action, back, mut hidden, typed, .. } = ask;
    if plan.verdict == PlanVerdict::Blocked {
        return Either::Left(view! { <p><a class="btn" data-key="Escape" href=back.to_string()>{(w.back)(&plan.intent)}</a></p> });
    }
    let submit = (w.submit)(&plan.intent);
    let cancel = (w.leave)(&plan.intent);
    let takes_data = matches!(plan.intent, Intent::Delete { .. } | Intent::Replace { .. });
    let hint = if matches!(plan.intent, Intent::Replace { .. }) { words().replace.typed_hint } else { words().delete.name_hint };
    let command = view! { <Command plan=plan.clone() reason/> };
    hidden.extend([("fingerprint", plan.fingerprint), ("seen", plan.seen)]);
    let hidden = hidden.into_iter().map(|(name, value)| view! { <input type="hidden" name=name value=value/> }).collect_view();
    Either::Right(view! {
        <form class="panel ask" method="post" action=action.to_string() aria-labelledby="ask">
            <header><h2 id="ask">{w.ask}</h2></header>
            <div class="body stack">
                {hidden}
                <div class="field">
                    <label for="reason">{w.reason}</label>
                    <textarea class="in" id="reason" name="reason" rows="2" required="" maxlength=REASON_LIMIT aria-describedby="reason-note" on:input:target=move |ev| reason.set(ev.target().value())>
                        {textarea_text(&reason.get_untracked())}
                    </textarea>
                    <p class="hint" id="reason-note">{w.reason_hint}</p>
                </div>
                {typed.map(|name| view! { <Typed name hint/> })}
                <div class="row">
                    <button class="btn primary" class:danger=takes_data disabled=changed aria-describedby=move || changed.get().then_some("sum")>{submit}</button>
                    <a class="btn plain" data-key="Escape" href=back.to_string()>{cancel}</a>
                </div>
                {command}
            </div>
        </form>
    })
}

/// A field for typing a name, so that an irreversible action takes more than one click.
#[component]
fn Typed(name: String, hint: &'static str) -> impl IntoView {
    let w = &words().delete;
    view! {
        <div class="field">
            <label for="typed">{(w.name)(&name)}</label>
            <input class="in mono" id="typed" name="typed" required="" autocomplete="off" spellcheck="false" aria-describedby="typed-note"/>
            <p class="hint" id="typed-note">{hint}</p>
        </div>
    }
}
