use menagerie_view::znodes::search::FindPage;

use super::{
    super::znode_search::{ZnodeSearchMessages, total_if_unfinished},
    count,
};
use crate::number::thousands;

pub const ZNODE_SEARCH: ZnodeSearchMessages = ZnodeSearchMessages {
    open: "Search",
    open_below: "Search below",
    title: |path| format!("Search below {path}"),
    hint: "Part of a name or of the data",
    below: "Below",
    submit: "Search",
    cost: |total| match total {
        Some(total) => format!("Searches the names and data of {}. You can stop it at any time.", count(total, "znode", "znodes")),
        None => "Searches names and data. You can stop it at any time.".into(),
    },
    progress,
    searched: "Searched",
    resume: "Continue",
    stop: "Stop",
    no_match: "Nothing found",
    no_match_detail: "No name contains this text, and no data in its first 64 kB.",
    caption: "Znodes found, in tree order",
    columns: ["Path", "Found in", "Size", "Version", "Changed"],
    in_name: "name",
};

fn progress(page: &FindPage) -> String {
    let scanned = match total_if_unfinished(page) {
        Some(total) => format!("{} of {}", thousands(page.read), count(total, "znode", "znodes")),
        None => count(page.read, "znode", "znodes"),
    };
    let summary = format!("{} found in {scanned}", thousands(page.hits.len() as u64));
    let denied = if page.denied == 0 { String::new() } else { format!(", {} hidden by ACLs", thousands(page.denied)) };
    let throttled = if page.throttled { ", slowed down to spare the ensemble" } else { "" };
    format!("{summary}{denied}{throttled}")
}
