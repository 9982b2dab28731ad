//! Searches names and data below a znode.
//!
//! Each request ends after a second or a full page of hits and returns a cursor, so no search keeps
//! running after the user has left.

use std::time::Duration;

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{EnsembleName, Verb};
use menagerie_view::znodes::search::{FindPage, FindQuery, Hit};
use menagerie_zookeeper::{
    session::Session,
    znodes::{Step, Walk, WalkEntry},
};
use regex::bytes::{Regex, RegexBuilder};
use tokio::time::Instant;

use super::{ZnodeAccessError, ZnodeService, parse_cursor, parse_path};
use crate::boxed;

const PAGE_TIME_LIMIT: Duration = Duration::from_secs(1);
const MAX_HITS_PER_PAGE: usize = 100;
/// The number of bytes searched at the start of each znode's data.
const MAX_SEARCHED_BYTES: usize = 64 * 1024;
/// The length to which the search text is truncated.
const MAX_QUERY_CHARS: usize = 500;
/// The number of characters shown on each side of a match.
const CONTEXT_CHARS: usize = 40;

impl ZnodeService {
    /// Returns the next page of results for the web UI.
    ///
    /// Only the first page includes the total number of znodes, because ZooKeeper scans every path
    /// to count them.
    #[boxed]
    pub async fn open_search(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: &FindQuery,
    ) -> Result<FindPage> {
        let page = self.find_znodes(cx, name, query).await?;
        let total = match self.sessions.session(cx, name, &page.path).await {
            Ok(session) if query.after.is_empty() => session.count(&page.path).await,
            _ => None,
        };
        Ok(FindPage { total, ..page })
    }

    /// Returns the next page of results. An empty search text finds nothing.
    #[boxed]
    pub async fn find_znodes(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: &FindQuery,
    ) -> Result<FindPage> {
        cx.authorize(Verb::ZnodeRead, name)?;
        let path = parse_path(&query.path)?;
        cx.authorize_at(Verb::ZnodeRead, name, &path)?;
        self.lookup.status_of(name)?;
        let cursor = if query.after.is_empty() { None } else { Some(parse_cursor(&query.after)?) };
        let after = cursor.filter(|cursor| path.contains(cursor));
        let read = async {
            let session = self.sessions.session(cx, name, &path).await?;
            let mut page = FindPage {
                ensemble: name.clone(),
                path: path.clone(),
                hits: Vec::new(),
                read: 0,
                denied: 0,
                total: None,
                throttled: false,
                next: None,
                read_at: self.clock.now(),
            };
            let Some(pattern) = search_pattern(&query.text) else { return Ok(page) };
            let walk = Walk::resume(&session, &path, after.as_ref()).await?;
            // The previous page may have ended at a denied znode, which it has already counted.
            page.denied +=
                u64::from(walk.denied_ancestor.is_some() && walk.denied_ancestor != after);
            search_page(&session, walk, &pattern, page).await
        };
        read.await.map_err(|error: ZnodeAccessError| error.into_error(name, &path))
    }
}

async fn search_page(
    session: &Session,
    mut walk: Walk,
    pattern: &Regex,
    mut page: FindPage,
) -> Result<FindPage, ZnodeAccessError> {
    let deadline = Instant::now() + PAGE_TIME_LIMIT;
    while let Some(step) = walk.next(session).await? {
        let path = match step {
            Step::Denied(path) => {
                page.denied += 1;
                path
            }
            Step::Found(znode) => {
                page.read += 1;
                page.hits.extend(match_znode(&znode, pattern));
                znode.path
            }
        };
        if page.hits.len() >= MAX_HITS_PER_PAGE || Instant::now() >= deadline {
            page.next = Some(path);
            break;
        }
    }
    page.throttled = walk.was_throttled;
    Ok(page)
}

/// Builds a literal, case-insensitive pattern for names and data. Returns `None` if the text is
/// blank.
pub(crate) fn search_pattern(text: &str) -> Option<Regex> {
    let text: String = text.trim().chars().take(MAX_QUERY_CHARS).collect();
    if text.is_empty() {
        None
    } else {
        RegexBuilder::new(&regex::escape(&text)).case_insensitive(true).build().ok()
    }
}

fn match_znode(znode: &WalkEntry, pattern: &Regex) -> Option<Hit> {
    let excerpt = if pattern.is_match(znode.path.name().as_bytes()) {
        None
    } else {
        Some(excerpt(znode.bytes(), pattern)?)
    };
    Some(Hit {
        path: znode.path.clone(),
        excerpt,
        bytes: znode.bytes().len() as u64,
        version: znode.stat.version,
        ephemeral: znode.stat.is_ephemeral(),
        changed_at: znode.stat.mtime,
    })
}

/// Returns the first match in the data, with the text before and after it.
fn excerpt(data: &[u8], pattern: &Regex) -> Option<[String; 3]> {
    let data = &data[..data.len().min(MAX_SEARCHED_BYTES)];
    let matched = pattern.find(data)?;
    let before =
        to_printable(&data[matched.start().saturating_sub(4 * CONTEXT_CHARS)..matched.start()]);
    let skipped = before.chars().count().saturating_sub(CONTEXT_CHARS);
    let after =
        to_printable(&data[matched.end()..data.len().min(matched.end() + 4 * CONTEXT_CHARS)]);
    Some([
        before.chars().skip(skipped).collect(),
        to_printable(matched.as_bytes()),
        after.chars().take(CONTEXT_CHARS).collect(),
    ])
}

fn to_printable(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).replace(char::is_control, " ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn search(text: &str, data: &[u8]) -> Option<[String; 3]> {
        excerpt(data, &search_pattern(text).unwrap())
    }

    #[test]
    fn search_is_literal_and_case_insensitive() {
        assert_eq!(
            search("ORDERS.v3", br#"{"topic":"orders.v3"}"#),
            Some([r#"{"topic":""#.into(), "orders.v3".into(), r#""}"#.into()])
        );
        assert_eq!(search("orders.v3", b"orders-v3"), None);
        assert_eq!(search("größe", "Die GRÖSSE, die Größe".as_bytes()).unwrap()[1], "Größe");
        assert!(search_pattern("  ").is_none());
    }

    #[test]
    fn excerpt_of_binary_data_is_one_line() {
        let data = [&[0xff; 200][..], b"needle", &"ü\n".repeat(200).into_bytes()].concat();
        let [before, hit, after] = search("needle", &data).unwrap();
        assert_eq!(
            (before.chars().count(), hit.as_str(), after.chars().count()),
            (CONTEXT_CHARS, "needle", CONTEXT_CHARS)
        );
        assert!(!after.contains('\n'));
    }
}
