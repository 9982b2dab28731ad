//! Searching names and data below a znode. A piece ends after a second or with a page of hits and says where the next one goes on, so that nothing runs for
//! anybody who has gone.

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

/// How long a piece takes.
const PIECE: Duration = Duration::from_secs(1);
/// Hits in a piece.
const HITS: usize = 100;
/// Of longer data only the beginning is searched.
const SEARCHED: usize = 64 * 1024;
/// Longer texts are searched by nobody.
const LONGEST: usize = 500;
/// Characters around a hit.
const AROUND: usize = 40;

impl Services {
    /// The next piece of a search for a page; the first one with how much there is to read at all: a server looks at every path to count them.
    pub async fn open_search(&self, cx: &OpContext, name: &EnsembleName, query: &FindQuery) -> Result<FindPage> {
        let page = self.find_znodes(cx, name, query).await?;
        let all = match self.session(cx, name, &page.path).await {
            Ok(session) if query.after.is_empty() => session.count(&page.path).await,
            _ => None,
        };
        Ok(FindPage { all, ..page })
    }

    /// The next piece of a search; nothing is found without a text.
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
            // A piece may end at a denied znode, which it has counted.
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

/// What names and data are compared with; nothing where nothing is typed.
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

/// The first place in the data, with what stands around it as far as it is text.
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
    fn a_text_is_found_in_capitals_or_not_and_is_no_pattern() {
        assert_eq!(found("ORDERS.v3", br#"{"topic":"orders.v3"}"#), Some([r#"{"topic":""#.into(), "orders.v3".into(), r#""}"#.into()]));
        assert_eq!(found("orders.v3", b"orders-v3"), None);
        assert_eq!(found("größe", "Die GRÖSSE, die Größe".as_bytes()).unwrap()[1], "Größe");
        assert!(wanted("  ").is_none());
    }

    #[test]
    fn around_a_hit_stands_a_line_whatever_the_bytes_are() {
        let data = [&[0xff; 200][..], b"needle", &"ü\n".repeat(200).into_bytes()].concat();
        let [before, hit, after] = found("needle", &data).unwrap();
        assert_eq!((before.chars().count(), hit.as_str(), after.chars().count()), (AROUND, "needle", AROUND));
        assert!(!after.contains('\n'));
    }
}
