//! Messages of the public status page and its links.

use menagerie_view::ensemble::status_link::Availability;

use crate::Explained;

pub struct StatusMessages {
    pub title: &'static str,
    pub links: &'static str,
    pub links_note: &'static str,
    pub none: &'static str,
    pub create: &'static str,
    pub name_hint: &'static str,
    pub days_hint: &'static str,
    pub revoke: &'static str,
    pub link_summary: fn(&str, &str) -> String,
    pub link_created: fn(&str) -> String,
    pub link_created_hint: &'static str,
    pub state: fn(Availability) -> &'static str,
    pub days: &'static str,
    pub today: &'static str,
    pub no_outage: &'static str,
    pub down_for: fn(&str) -> String,
    pub as_of: fn(&str) -> String,
    pub link_expired: Explained,
    pub unavailable: Explained,
}
