//! Messages of the public status page and its links.

use menagerie_model::ensemble::status_link::Availability;

pub struct StatusWords {
    pub title: &'static str,
    pub links: &'static str,
    pub links_note: &'static str,
    pub none: &'static str,
    pub create: &'static str,
    pub name_hint: &'static str,
    pub days_hint: &'static str,
    pub revoke: &'static str,
    pub link_is: fn(&str, &str) -> String,
    pub fresh: fn(&str) -> String,
    pub fresh_how: &'static str,
    pub state: fn(Availability) -> &'static str,
    pub days: &'static str,
    pub today: &'static str,
    pub no_outage: &'static str,
    pub down_for: fn(&str) -> String,
    pub as_of: fn(&str) -> String,
    pub gone: [&'static str; 2],
    pub away: [&'static str; 2],
}
