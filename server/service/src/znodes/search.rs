//! Searches paths and data below a znode.
//!
//! Each request ends after a few seconds or a full page of hits and returns a cursor, so no search
//! keeps running after the user has left.

use std::time::Duration;

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{EnsembleName, Verb, znodes::ZnodePath};
use menagerie_view::znodes::search::{FindPage, FindQuery, Hit};
use menagerie_zookeeper::{
    decode::percent_decode,
    session::Session,
    znodes::{Step, Walk, WalkEntry},
};
use regex::bytes::{Regex, RegexBuilder};
use tokio::{task::yield_now, time::Instant};

use super::{ZnodeAccessError, ZnodeService, compression, parse_cursor, parse_path};
use crate::boxed;

const MIN_PAGE_TIME: Duration = Duration::from_secs(1);
const MAX_PAGE_TIME: Duration = Duration::from_secs(5);
/// Each page lists its ancestors again, and drops what was read ahead. To outweigh that, it reads
/// this many znodes, and for this multiple of the time that resuming took.
const MIN_ZNODES_PER_PAGE: u64 = 2_000;
const RESUME_TIME_FACTOR: u32 = 4;
const MAX_HITS_PER_PAGE: usize = 100;
/// The number of bytes searched at the start of each znode's data, once it is decompressed.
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
            let Some(matcher) = Matcher::new(&query.text) else { return Ok(page) };
            let started_at = Instant::now();
            let walk = Walk::resume(&session, &path, after.as_ref()).await?;
            // The previous page may have ended at a denied znode, which it has already counted.
            page.denied +=
                u64::from(walk.denied_ancestor.is_some() && walk.denied_ancestor != after);
            search_page(&session, walk, started_at.elapsed(), &matcher, page).await
        };
        read.await.map_err(|error: ZnodeAccessError| error.into_error(name, &path))
    }
}

async fn search_page(
    session: &Session,
    mut walk: Walk,
    resume_time: Duration,
    matcher: &Matcher,
    mut page: FindPage,
) -> Result<FindPage, ZnodeAccessError> {
    let started_at = Instant::now();
    while let Some(step) = walk.next(session).await? {
        let path = match step {
            Step::Denied(path) => {
                page.denied += 1;
                path
            }
            Step::Found(znode) => {
                page.read += 1;
                page.hits.extend(matcher.find_in(&znode));
                if compression::detect(znode.bytes()).is_some() {
                    yield_now().await;
                }
                znode.path
            }
        };
        if page.hits.len() >= MAX_HITS_PER_PAGE
            || is_time_up(started_at.elapsed(), resume_time, page.read)
        {
            page.next = Some(path);
            break;
        }
    }
    page.throttled = walk.was_throttled;
    Ok(page)
}

fn is_time_up(elapsed: Duration, resume_time: Duration, znodes: u64) -> bool {
    let min_time = MIN_PAGE_TIME.max(resume_time * RESUME_TIME_FACTOR);
    elapsed >= MAX_PAGE_TIME || (elapsed >= min_time && znodes >= MIN_ZNODES_PER_PAGE)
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

/// The patterns of one search.
struct Matcher {
    text: Regex,
    /// The text without slashes at its end.
    path: Regex,
    /// The number of slashes in `path`.
    slashes: usize,
}

impl Matcher {
    /// Returns `None` if the text is blank.
    fn new(query: &str) -> Option<Self> {
        let text = search_pattern(query)?;
        let path = search_pattern(query.trim().trim_end_matches('/'));
        let path = path.unwrap_or_else(|| text.clone());
        let slashes = path.as_str().matches('/').count();
        Some(Self { text, path, slashes })
    }

    fn find_in(&self, znode: &WalkEntry) -> Option<Hit> {
        let excerpt = if self.matches_path(&znode.path) {
            None
        } else {
            Some(self.find_in_data(znode.bytes())?)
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

    /// Returns whether a match ends in the znode's own name, so that the descendants of a hit are
    /// no hits.
    fn matches_path(&self, path: &ZnodePath) -> bool {
        let whole = path.as_str();
        let start = whole.rmatch_indices('/').nth(self.slashes).map_or(0, |(index, _)| index + 1);
        self.path.is_match(&whole.as_bytes()[start..]) || self.matches_decoded(path.name())
    }

    /// Decodes the name up to twice, because the parameters of an encoded URL are encoded too.
    fn matches_decoded(&self, name: &str) -> bool {
        let decode = |text: &str| if text.contains('%') { percent_decode(text) } else { None };
        let Some(once) = decode(name) else { return false };
        self.text.is_match(once.as_bytes())
            || decode(&once).is_some_and(|twice| self.text.is_match(twice.as_bytes()))
    }

    fn find_in_data(&self, data: &[u8]) -> Option<[String; 3]> {
        let decompressed = compression::decompress_start(data, MAX_SEARCHED_BYTES as u64);
        excerpt(decompressed.as_deref().unwrap_or(data), &self.text)
    }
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
    use std::io::Write;

    use flate2::{Compression, write::GzEncoder};

    use super::*;

    fn search(text: &str, data: &[u8]) -> Option<[String; 3]> {
        Matcher::new(text).unwrap().find_in_data(data)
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

    #[test]
    fn match_must_end_in_the_name() {
        let provider = "/providers/dubbo%3A%2F%2F10.0.0.7%3A20880%3Fmethods%3Dfind%252Csave";
        for (text, path, expected) in [
            ("conf", "/app/config", true),
            ("app", "/app/config", false),
            ("app/config", "/prod/App/config", true),
            ("app/config/", "/app/config", true),
            ("/app/config", "/app/config", true),
            ("app/config", "/app/config/db", false),
            ("a/a", "/a/a/a", true),
            ("dubbo://10.0.0.7:20880", provider, true),
            ("find,save", provider, true),
            ("7%3A20880", provider, true),
            ("10.0.0.8:20880", provider, false),
        ] {
            let matcher = Matcher::new(text).unwrap();
            let is_hit = matcher.matches_path(&ZnodePath::parse(path).unwrap());
            assert_eq!(is_hit, expected, "{text} in {path}");
        }
    }

    #[test]
    fn start_of_compressed_data_is_searched() {
        let mut gzip = GzEncoder::new(Vec::new(), Compression::default());
        gzip.write_all(format!("early{}late", " ".repeat(MAX_SEARCHED_BYTES)).as_bytes()).unwrap();
        let data = gzip.finish().unwrap();
        assert_eq!(search("early", &data).unwrap()[1], "early");
        assert_eq!(search("late", &data), None);
    }

    #[test]
    fn page_outweighs_the_cost_of_resuming() {
        let seconds = Duration::from_secs;
        assert!(is_time_up(seconds(1), seconds(0), 50_000));
        assert!(!is_time_up(seconds(2), seconds(0), 10));
        assert!(!is_time_up(seconds(2), seconds(1), 50_000));
        assert!(is_time_up(MAX_PAGE_TIME, seconds(10), 1));
    }
}
