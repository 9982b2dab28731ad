//! Searches names and data below a znode.
//!
//! Each request ends after a second or a full page of hits and returns a cursor, so no search keeps running after the user has left.

use std::time::Duration;

use menagerie_core::{context::OpContext, error::Result};
use menagerie_model::{
    EnsembleName, Verb,
    znode::search::{FindPage, FindQuery, Hit},
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{Found, Step, Walk},
};
use regex::bytes::{Regex, RegexBuilder};
use tokio::time::Instant;

use super::{Trouble, parse, parse_cursor};
use crate::Services;

const PIECE: Duration = Duration::from_secs(1);
const HITS: usize = 100;
/// The number of bytes searched at the start of each znode's data.
const SEARCHED: usize = 64 * 1024;
/// The length to which the search text is truncated.
const LONGEST: usize = 500;
/// The number of characters shown on each side of a match.
const AROUND: usize = 40;

impl Services {
    /// Returns the next page of results for the web UI.
    ///
    /// Only the first page includes the total number of znodes, because ZooKeeper scans every path to count them.
    pub async fn open_search(&self, cx: &OpContext, name: &EnsembleName, query: &FindQuery) -> Result<FindPage> {
        let page = self.find_znodes(cx, name, query).await?;
        let all = match self.session(cx, name, &page.path).await {
            Ok(session) if query.after.is_empty() => session.count(&page.path).await,
            _ => None,
        };
        Ok(FindPage { all, ..page })
    }

    /// Returns the next page of results. An empty search text finds nothing.
    pub async fn find_znodes(&self, cx: &OpContext, name: &EnsembleName, query: &FindQuery) -> Result<FindPage> {
        cx.authorize(Verb::ZnodeRead, name)?;
        let path = parse(&query.path)?;
        cx.authorize_at(Verb::ZnodeRead, name, &path)?;
        self.status_of(name)?;
        let after = if query.after.is_empty() { None } else { Some(parse_cursor(&query.after)?).filter(|after| path.holds(after)) };
        let read = async {
            let session = self.session(cx, name, &path).await?;
            let mut page = FindPage {
                ensemble: name.clone(),
                path: path.clone(),
                hits: Vec::new(),
                read: 0,
                denied: 0,
                all: None,
                slowed: false,
                next: None,
                read_at: self.clock.now(),
            };
            let Some(wanted) = wanted(&query.text) else { return Ok(page) };
            let walk = Walk::resume(&session, &path, after.as_ref()).await?;
            // The previous page may have ended at a denied znode, which it has already counted.
            page.denied += u64::from(walk.denied_ancestor.is_some() && walk.denied_ancestor != after);
            piece(&session, walk, &wanted, page).await
        };
        read.await.map_err(|trouble: Trouble| trouble.into_error(name, &path))
    }
}

async fn piece(session: &Session, mut walk: Walk, wanted: &Regex, mut page: FindPage) -> Result<FindPage, Trouble> {
    let until = Instant::now() + PIECE;
    while let Some(step) = walk.next(session).await? {
        let path = match step {
            Step::Denied(path) => {
                page.denied += 1;
                path
            }
            Step::Found(found) => {
                page.read += 1;
                page.hits.extend(hit(&found, wanted));
                found.path
            }
        };
        if page.hits.len() >= HITS || Instant::now() >= until {
            page.next = Some(path);
            break;
        }
    }
    page.slowed = walk.slowed;
    Ok(page)
}

/// Builds a literal, case-insensitive pattern for names and data. Returns `None` if the text is blank.
pub(crate) fn wanted(text: &str) -> Option<Regex> {
    let text: String = text.trim().chars().take(LONGEST).collect();
    if text.is_empty() { None } else { RegexBuilder::new(&regex::escape(&text)).case_insensitive(true).build().ok() }
}

fn hit(found: &Found, wanted: &Regex) -> Option<Hit> {
    let excerpt = if wanted.is_match(found.path.name().as_bytes()) { None } else { Some(excerpt(found.bytes(), wanted)?) };
    Some(Hit {
        path: found.path.clone(),
        excerpt,
        bytes: found.bytes().len() as u64,
        version: found.stat.version,
        ephemeral: found.stat.is_ephemeral(),
        changed_at: found.stat.mtime,
    })
}

/// Returns the first match in the data, with the text before and after it.
fn excerpt(data: &[u8], wanted: &Regex) -> Option<[String; 3]> {
    let data = &data[..data.len().min(SEARCHED)];
    let at = wanted.find(data)?;
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).chars().map(|c| if c.is_control() { ' ' } else { c }).collect::<String>();
    let before = text(&data[at.start().saturating_sub(4 * AROUND)..at.start()]);
    let skipped = before.chars().count().saturating_sub(AROUND);
    let after = text(&data[at.end()..data.len().min(at.end() + 4 * AROUND)]);
    Some([before.chars().skip(skipped).collect(), text(at.as_bytes()), after.chars().take(AROUND).collect()])
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(text: &str, data: &[u8]) -> Option<[String; 3]> {
        excerpt(data, &wanted(text).unwrap())
    }

    #[test]
    fn search_is_literal_and_case_insensitive() {
        assert_eq!(found("ORDERS.v3", br#"{"topic":"orders.v3"}"#), Some([r#"{"topic":""#.into(), "orders.v3".into(), r#""}"#.into()]));
        assert_eq!(found("orders.v3", b"orders-v3"), None);
        assert_eq!(found("größe", "Die GRÖSSE, die Größe".as_bytes()).unwrap()[1], "Größe");
        assert!(wanted("  ").is_none());
    }

    #[test]
    fn excerpt_of_binary_data_is_one_line() {
        let data = [&[0xff; 200][..], b"needle", &"ü\n".repeat(200).into_bytes()].concat();
        let [before, hit, after] = found("needle", &data).unwrap();
        assert_eq!((before.chars().count(), hit.as_str(), after.chars().count()), (AROUND, "needle", AROUND));
        assert!(!after.contains('\n'));
    }
}
