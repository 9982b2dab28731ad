//! The plan of a start. Nothing is written here; the form asks for it.

use leptos::prelude::*;
use menagerie_model::action::ActionKind;
use menagerie_routes as routes;

use crate::{parts::plan_page, server_fns};

/// The page.
#[component]
pub fn Start() -> impl IntoView {
    plan_page(ActionKind::Start, routes::start, false, server_fns::plan_start)
}
