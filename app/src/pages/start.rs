//! The plan for starting an ensemble. Nothing changes until the user submits the form.

use leptos::prelude::*;
use menagerie_model::action::ActionKind;
use menagerie_routes as routes;

use crate::{components::plan_page, server_fns};

#[component]
pub fn Start() -> impl IntoView {
    plan_page(ActionKind::Start, routes::start, false, server_fns::plan_start)
}
