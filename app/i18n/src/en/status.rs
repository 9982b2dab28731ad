use menagerie_view::ensemble::status_link::Availability;

use crate::status::StatusMessages;

pub const STATUS: StatusMessages = StatusMessages {
    title: "Status page",
    links: "Links",
    links_note: "anyone with a link sees whether this ensemble is available, without signing in",
    none: "No links yet.",
    create: "Create link",
    name_hint: "The team that gets it.",
    days_hint: "It expires after 1 to 365 days.",
    revoke: "Revoke",
    link_summary: |by, until| format!("created by {by}, expires {until}"),
    link_created: |name| format!("The link for {name} is ready."),
    link_created_hint: "Copy it now; it won't be shown again.",
    state: |state| match state {
        Availability::Available => "Available",
        Availability::Unavailable => "Unavailable",
        Availability::InMaintenance => "Stopped on purpose",
        Availability::Unknown => "Unknown",
    },
    days: "Last 30 days",
    today: "Today",
    no_outage: "No outage was recorded.",
    down_for: |span| format!("unavailable for {span}"),
    as_of: |at| format!("As of {at}. Reload for the current state."),
    link_expired: ["This link has expired or was revoked", "Ask the team that runs the ensemble for a new one."],
    unavailable: ["The status is not available right now", "This says nothing about the ensemble. Try again in a minute."],
};
