//! The form that changes the user's own password, on their account's page and at their first
//! sign-in.

use leptos::prelude::*;
use menagerie_routes as routes;

use crate::{adaptations::erased, i18n::messages};

/// `sign_in` is the user's name and the page to open afterwards, if the form is a step of the
/// sign-in.
pub fn password_form(sign_in: Option<(String, String)>) -> AnyView {
    let text = &messages().access.profile_page;
    let submit = if sign_in.is_some() { text.submit_and_continue } else { text.submit };
    let class = if sign_in.is_some() { "stack" } else { "fields" };
    // Password managers store the new password under the name.
    let hidden = sign_in.map(|(name, next)| {
        let next = if next.is_empty() { "/".to_owned() } else { next };
        view! {
            <input hidden="" readonly="" autocomplete="username" value=name />
            <input type="hidden" name="next" value=next />
        }
    });
    erased(view! {
        <form method="post" action=routes::password().to_string() class="stack">
            {hidden}
            <div class=class>
                <div class="field">
                    <label for="old">{text.old}</label>
                    <input
                        class="in"
                        id="old"
                        name="old"
                        type="password"
                        autocomplete="current-password"
                        required=""
                    />
                </div>
                <div class="field">
                    <label for="new">{text.new}</label>
                    <input
                        class="in"
                        id="new"
                        name="new"
                        type="password"
                        autocomplete="new-password"
                        minlength="12"
                        required=""
                        aria-describedby="new-hint"
                    />
                    <p class="hint" id="new-hint">
                        {text.new_hint}
                    </p>
                </div>
                <div class="field">
                    <label for="repeat">{text.repeat}</label>
                    <input
                        class="in"
                        id="repeat"
                        name="repeat"
                        type="password"
                        autocomplete="new-password"
                        required=""
                    />
                </div>
            </div>
            <div class="row">
                <button class="btn primary">{submit}</button>
            </div>
        </form>
    })
}
