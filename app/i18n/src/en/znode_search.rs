use menagerie_model::znode::search::FindPage;

use super::{super::znode_search::ZnodeSearchWords, count};
use crate::number::thousands;

pub const ZNODE_SEARCH: ZnodeSearchWords = ZnodeSearchWords {
    open: "Search",
    open_below: "Search below",
    title: |path| format!("Search below {path}"),
    hint: "Part of a name or of the data",
    below: "Below",
    submit: "Search",
    price: |all| match all {
        Some(all) => format!("Searches the names and data of {}. You can stop it at any time.", count(all, "znode", "znodes")),
        None => "Searches names and data. You can stop it at any time.".into(),
    },
    progress,
    searched: "Searched",
    go_on: "Continue",
    stop: "Stop",
    nothing: "Nothing found",
    nothing_why: "No name contains this text, and no data in its first 64 kB.",
    caption: "Znodes found, in tree order",
    columns: ["Path", "Found in", "Size", "Version", "Changed"],
    in_name: "name",
};

fn progress(page: &FindPage) -> String {
    let read = match page.all {
        Some(all) if page.next.is_some() => format!("{} of {}", thousands(page.read), count(all, "znode", "znodes")),
        _ => count(page.read, "znode", "znodes"),
    };
    let found = format!("{} found in {read}", thousands(page.hits.len() as u64));
    let denied = if page.denied == 0 { String::new() } else { format!(", {} hidden by ACLs", thousands(page.denied)) };
    let slowed = if page.slowed { ", slowed down to spare the ensemble" } else { "" };
    format!("{found}{denied}{slowed}")
}
