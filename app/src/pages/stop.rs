//! The plan for stopping an ensemble. Nothing changes until the user types the ensemble's name and submits the form.

use leptos::prelude::*;
use menagerie_model::action::ActionKind;
use menagerie_routes as routes;

use crate::{components::plan_page, server_fns};

#[component]
pub fn Stop() -> impl IntoView {
    plan_page(ActionKind::Stop, routes::stop, true, server_fns::plan_stop)
}
