//! The plan for repairing an ensemble after a failed upgrade. Nothing changes until the user submits the form.

use leptos::prelude::*;
use menagerie_model::action::ActionKind;
use menagerie_routes as routes;

use crate::{components::plan_page, server_fns};

#[component]
pub fn Repair() -> impl IntoView {
    plan_page(ActionKind::Repair, routes::repair, false, server_fns::plan_repair)
}
