//! The form that approves, declines, withdraws or overrides a request. The service says which of
//! these the viewer can do.

use leptos::prelude::*;
use menagerie_model::{error::AppError, requests::RequestId};
use menagerie_routes as routes;
use menagerie_view::requests::permissions::{RequestAbilities, RequestAction};

use crate::{
    adaptations::textarea_text,
    i18n::{messages, punctuation},
    ui::{Note, Shape},
};

#[component]
pub fn Decide(
    id: RequestId,
    abilities: RequestAbilities,
    /// Identifies the warnings that the page shows.
    fingerprint: String,
    has_new_warnings: bool,
    /// The comment entered so far. It survives a refresh.
    comment: RwSignal<String>,
) -> impl IntoView {
    let text = &messages().request;
    let RequestAbilities { actions, refusal } = abilities;
    let refusal = refusal.map(|refusal| {
        let description = (messages().problem.describe)(&AppError::ApprovalRefused { refusal });
        view! { <Note shape=Shape::Wait title=description.message detail=description.advice /> }
    });
    let accepts_warnings = has_new_warnings && actions.contains(&RequestAction::Approve);
    let hints: Vec<&str> = actions.iter().copied().map(text.action_hint).collect();
    let buttons = actions.iter().map(|action| action_button(id.clone(), *action)).collect_view();
    let form = (!actions.is_empty()).then(|| {
        view! {
            <form class="panel ask" method="post" aria-labelledby="decide">
                <header>
                    <h2 id="decide">{text.decide}</h2>
                </header>
                <div class="body stack">
                    <input type="hidden" name="fingerprint" value=fingerprint />
                    <div class="field">
                        <label for="reason">{text.comment}</label>
                        <textarea
                            class="in"
                            id="reason"
                            name="reason"
                            rows="2"
                            required=""
                            maxlength="500"
                            aria-describedby="reason-note"
                            on:input:target=move |ev| comment.set(ev.target().value())
                        >
                            {textarea_text(&comment.get_untracked())}
                        </textarea>
                        <p class="hint" id="reason-note">
                            {punctuation().join(&hints)}
                        </p>
                    </div>
                    {accepts_warnings
                        .then(|| {
                            view! {
                                <p>
                                    <b>{text.accepts_warnings}</b>
                                </p>
                            }
                        })}
                    <div class="row">{buttons}</div>
                </div>
            </form>
        }
    });
    view! {
        {refusal}
        {form}
    }
}

fn action_button(id: RequestId, action: RequestAction) -> impl IntoView {
    let class = match action {
        RequestAction::Approve => "btn primary",
        RequestAction::Decline | RequestAction::Withdraw => "btn",
        RequestAction::Override => "btn danger",
    };
    let target = routes::decide_request(&id, action).to_string();
    let is_comment_optional = !action.needs_reason();
    view! {
        <button class=class formaction=target formnovalidate=is_comment_optional>
            {(messages().request.action)(action)}
        </button>
    }
}
