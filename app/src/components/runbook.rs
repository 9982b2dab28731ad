//! The link from an alert or a finding to its runbook.

use leptos::prelude::*;
use menagerie_routes::Runbook;

use crate::{adaptations::erased, i18n::messages};

/// Renders the link. It causes a full load, because the router would look for an anchor before its
/// page has arrived.
pub fn runbook_link(runbook: Runbook) -> AnyView {
    erased(view! {
        <a class="soft" rel="external" href=runbook.href().to_string()>
            {messages().shell.runbook}
        </a>
    })
}
