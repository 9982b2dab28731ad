//! The tree expanded along a path: one page of children for each znode from the root to the
//! selected one.

use std::{collections::BTreeSet, ops::Range, sync::Arc};

use futures::future::try_join_all;
use menagerie_model::{
    EnsembleName,
    znodes::{Child, Stat, ZnodePath},
};
use menagerie_view::znodes::{CHILDREN_PAGE_SIZE, ChildrenPage, ZnodeQuery};
use menagerie_zookeeper::{
    name_list::NameList,
    session::Session,
    znodes::{MAX_CHILD_LIST_BYTES, ReadError, StatResult},
};

use super::ZnodeService;

const PAGE_SIZE: usize = CHILDREN_PAGE_SIZE as usize;
/// The maximum number of children to list. ZooKeeper sends the entire list in one response, at
/// about 30 bytes per child.
const MAX_LISTED_CHILDREN: i32 = 500_000;
/// The memory budget for the names of all levels. The selected znode gets its share first, then its
/// parent, and so on.
const MAX_NAME_BYTES: usize = MAX_CHILD_LIST_BYTES + (4 << 20);
/// The budget for the paths of displayed children, which are copied into requests and links. It
/// fits one page below the longest path.
const MAX_SHOWN_PATH_BYTES: usize = 7 << 20;

/// Reads every level.
///
/// `stats` are the freshly read stats of `ancestry`. `readable_roots` are the subtrees that the
/// user may read.
pub(crate) async fn read(
    service: &ZnodeService,
    name: &EnsembleName,
    session: &Session,
    ancestry: &[ZnodePath],
    stats: &[StatResult],
    readable_roots: &[ZnodePath],
    query: &ZnodeQuery,
) -> Result<Vec<ChildrenPage>, ReadError> {
    let mut free_bytes = MAX_NAME_BYTES;
    let mut free_path_bytes = MAX_SHOWN_PATH_BYTES;
    let mut levels = Vec::with_capacity(ancestry.len());
    for (depth, (path, stat)) in ancestry.iter().zip(stats).enumerate().rev() {
        levels.push(match stat {
            _ if !readable_roots.iter().any(|root| root.contains(path)) => {
                Level::Complete(traversal_level(path, readable_roots))
            }
            StatResult::Denied | StatResult::NotFound => Level::Complete(unlisted_level(path, 0)),
            StatResult::Stat(stat) => match list(service, name, session, path, stat, free_bytes)
                .await?
            {
                None => Level::Complete(unlisted_level(path, stat.num_children.unsigned_abs())),
                Some(names) => {
                    free_bytes -= names.memory_bytes();
                    let name_page = match ancestry.get(depth + 1) {
                        Some(next) => NamePage::containing(&names, next.name()),
                        None => NamePage::from_query(&names, query),
                    };
                    let path_bytes: usize =
                        name_page.names.iter().map(|child| path.as_str().len() + child.len()).sum();
                    if path_bytes <= free_path_bytes {
                        free_path_bytes -= path_bytes;
                        Level::Listed(path, name_page)
                    } else {
                        Level::Complete(unlisted_level(path, name_page.total))
                    }
                }
            },
        });
    }
    let pages = levels.into_iter().rev().map(async |level| match level {
        Level::Complete(page) => Ok(page),
        Level::Listed(path, NamePage { names, total, offset }) => Ok(ChildrenPage {
            path: path.clone(),
            children: session.children(path, &names).await?,
            total,
            offset,
            is_listed: true,
        }),
    });
    try_join_all(pages.collect::<Vec<_>>()).await
}

enum Level<'a> {
    Complete(ChildrenPage),
    /// The stats of its children are still to be read.
    Listed(&'a ZnodePath, NamePage),
}

/// Returns `None` if the list is too long, or an ACL hides it.
pub(super) async fn list(
    service: &ZnodeService,
    name: &EnsembleName,
    session: &Session,
    path: &ZnodePath,
    stat: &Stat,
    free_bytes: usize,
) -> Result<Option<Arc<NameList>>, ReadError> {
    if stat.num_children > MAX_LISTED_CHILDREN {
        return Ok(None);
    }
    match service.names.get(name, session, path, stat, free_bytes.min(MAX_CHILD_LIST_BYTES)).await {
        Err(ReadError::NoAuth) => Ok(None),
        listed => listed,
    }
}

/// Builds a level that the user may only traverse. It lists just the children that lead to a
/// readable subtree.
pub(super) fn traversal_level(path: &ZnodePath, readable_roots: &[ZnodePath]) -> ChildrenPage {
    let names: BTreeSet<String> = readable_roots
        .iter()
        .flat_map(ZnodePath::ancestry)
        .filter(|ancestor| ancestor.parent().as_ref() == Some(path))
        .map(|ancestor| ancestor.name().to_owned())
        .collect();
    let children: Vec<Child> = names.into_iter().map(|name| Child::new(name, None)).collect();
    ChildrenPage {
        path: path.clone(),
        total: children.len() as u32,
        children,
        offset: 0,
        is_listed: true,
    }
}

/// Builds a level whose children can't be listed. `total` is their number, if the stat is known.
pub(super) fn unlisted_level(path: &ZnodePath, total: u32) -> ChildrenPage {
    ChildrenPage { path: path.clone(), children: vec![], total, offset: 0, is_listed: false }
}

/// Returns the indexes of the names that start with `prefix`.
pub(super) fn with_prefix(sorted: &NameList, prefix: &str) -> Range<usize> {
    sorted.partition_point(|name| name < prefix)
        ..sorted.partition_point(|name| name < prefix || name.starts_with(prefix))
}

/// One page of child names.
#[derive(Debug, PartialEq)]
struct NamePage {
    names: Vec<String>,
    total: u32,
    offset: u32,
}

impl NamePage {
    /// Returns the requested page of the names that start with the query's prefix. An invalid
    /// offset selects the first page.
    fn from_query(sorted: &NameList, query: &ZnodeQuery) -> Self {
        let matching = with_prefix(sorted, &query.prefix);
        let offset = query.offset.parse().ok().filter(|offset| *offset < matching.len());
        Self::new(sorted, matching, offset.unwrap_or(0))
    }

    /// Returns the page that contains `child`, so that the path to the selected znode stays
    /// visible.
    fn containing(sorted: &NameList, child: &str) -> Self {
        let index = sorted.partition_point(|name| name < child).min(sorted.len().saturating_sub(1));
        Self::new(sorted, 0..sorted.len(), index / PAGE_SIZE * PAGE_SIZE)
    }

    fn new(sorted: &NameList, matching: Range<usize>, offset: usize) -> Self {
        let names = sorted
            .range(matching.start + offset..matching.end)
            .take(PAGE_SIZE)
            .map(str::to_owned)
            .collect();
        Self { names, total: matching.len() as u32, offset: offset as u32 }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names() -> NameList {
        (0..20_000).map(|n| format!("n-{n:05}")).collect()
    }

    fn query_page(
        names: &NameList,
        offset: &str,
        prefix: &str,
    ) -> (Option<String>, usize, u32, u32) {
        let query =
            ZnodeQuery { offset: offset.into(), prefix: prefix.into(), ..ZnodeQuery::default() };
        let name_page = NamePage::from_query(names, &query);
        (name_page.names.first().cloned(), name_page.names.len(), name_page.total, name_page.offset)
    }

    #[test]
    fn offset_selects_page() {
        let names = names();
        assert_eq!(query_page(&names, "", ""), (Some("n-00000".into()), 200, 20_000, 0));
        assert_eq!(query_page(&names, "200", ""), (Some("n-00200".into()), 200, 20_000, 200));
        assert_eq!(query_page(&names, "19950", ""), (Some("n-19950".into()), 50, 20_000, 19_950));
    }

    #[test]
    fn prefix_filters_names_and_total() {
        let names = names();
        assert_eq!(query_page(&names, "", "n-1234"), (Some("n-12340".into()), 10, 10, 0));
        assert_eq!(query_page(&names, "", "zz"), (None, 0, 0, 0));
    }

    #[test]
    fn invalid_offset_selects_first_page() {
        let names = names();
        for invalid in ["-1", "many", "99999999", "99999999999999999999999"] {
            assert_eq!(query_page(&names, invalid, "").3, 0, "{invalid}");
        }
    }

    #[test]
    fn traversal_level_lists_only_readable_branches() {
        let path = |text: &str| ZnodePath::parse(text).unwrap();
        let readable_roots = ["/app/a", "/app/b/c", "/config"].map(path);
        let names = |at: &str| {
            traversal_level(&path(at), &readable_roots)
                .children
                .into_iter()
                .map(|child| child.name)
                .collect::<Vec<_>>()
        };
        assert_eq!(
            (names("/"), names("/app")),
            (vec!["app".to_owned(), "config".into()], vec!["a".to_owned(), "b".into()])
        );
    }

    #[test]
    fn ancestor_level_shows_page_containing_child() {
        let names = names();
        let name_page = NamePage::containing(&names, "n-15007");
        assert_eq!(
            (name_page.offset, name_page.names.contains(&"n-15007".to_owned())),
            (15_000, true)
        );
        assert_eq!(NamePage::containing(&NameList::default(), "x").names.len(), 0);
    }
}
