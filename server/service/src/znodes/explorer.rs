//! The reads of the znode explorer. An open page repeats them every few seconds, so each reads only
//! what the page lacks.

use std::{ops::Range, sync::Arc};

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    EnsembleName, Verb,
    znodes::{Child, Stat, ZnodePath},
};
use menagerie_view::znodes::{
    CHILDREN_PAGE_SIZE, ChildrenPage, ZnodeQuery,
    change::action::ZnodeAction,
    explorer::{
        ChildRow, ExplorerOptions, ExplorerPage, FIRST_WINDOW_ROWS, MAX_WINDOWS, WindowQuery,
        ZnodeDetail, revision,
    },
    page::ZnodePage,
};
use menagerie_zookeeper::{
    name_list::NameList,
    session::Session,
    znodes::{MAX_CHILD_LIST_BYTES, ReadError, StatResult},
};

use super::{
    DEEP_PATH_LEVELS, ZnodeAccessError, ZnodeService, child_table, first_readable, levels,
    parse_path,
};
use crate::boxed;

const WINDOW_ROWS: usize = CHILDREN_PAGE_SIZE as usize;
/// The rows of a window that precede the requested one. Most follow it, because a page asks for the
/// first that it shows.
const ROWS_BEFORE: usize = 60;
/// The limit for the names in one window. Only names of more than 5 kB reach it.
const MAX_WINDOW_BYTES: usize = 1 << 20;

impl ZnodeService {
    /// Reads the selected znode. One that is missing or hidden by its ACL is no error, so that the
    /// page keeps its tree.
    ///
    /// Browsing starts at the root, so a user who may read only some subtrees is taken to the first
    /// of them.
    #[boxed]
    pub async fn explore_znode(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: &ZnodeQuery,
        options: &ExplorerOptions,
    ) -> Result<ExplorerPage> {
        cx.authorize(Verb::ZnodeRead, name)?;
        self.lookup.status_of(name)?;
        let requested = parse_path(&query.path)?;
        let path = first_readable(cx, name, &requested).unwrap_or(requested);
        cx.authorize_at(Verb::ZnodeRead, name, &path)?;
        let read = || async {
            match self.read_selected(cx, name, &path, query, options).await {
                Err(ZnodeAccessError::Read(ReadError::NoNode)) => {
                    self.read_ancestors(cx, name, &path, query, options).await
                }
                Err(ZnodeAccessError::Read(ReadError::NoAuth)) => {
                    let page = self.read_ancestors(cx, name, &path, query, options).await;
                    page.map(|page| ExplorerPage { detail: ZnodeDetail::Denied, ..page })
                }
                result => result,
            }
        };
        Box::pin(self.retry_if_lost(name, read))
            .await
            .map_err(|error| error.into_error(name, &path))
    }

    /// Reads a window of each branch. A branch that is missing or outside the user's paths is
    /// empty.
    ///
    /// Unless `is_exact`, the names of a very large parent may be some seconds old.
    #[boxed]
    pub async fn list_znode_branches(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        windows: &[WindowQuery],
        is_exact: bool,
    ) -> Result<Vec<ChildrenPage>> {
        cx.authorize(Verb::ZnodeRead, name)?;
        self.lookup.status_of(name)?;
        let readable = cx.rights().paths(Verb::ZnodeRead, name);
        let mut pages = Vec::new();
        // One at a time, so that a request holds only one list of names.
        for window in windows.iter().take(MAX_WINDOWS) {
            let path = parse_path(&window.path)?;
            if readable.iter().any(|root| root.contains(&path)) {
                let page = self
                    .retry_if_lost(name, || self.read_branch(cx, name, &path, window, is_exact))
                    .await;
                pages.push(page.map_err(|error| error.into_error(name, &path))?);
            } else {
                pages.push(levels::traversal_level(&path, &readable));
            }
        }
        Ok(pages)
    }

    /// Lists the actions that the user's roles allow at a path.
    pub fn list_znode_actions(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        path: &str,
    ) -> Result<Vec<ZnodeAction>> {
        cx.authorize(Verb::ZnodeRead, name)?;
        self.lookup.status_of(name)?;
        Ok(self.allowed_znode_actions(cx, name, &parse_path(path)?))
    }

    async fn read_selected(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        path: &ZnodePath,
        query: &ZnodeQuery,
        options: &ExplorerOptions,
    ) -> Result<ExplorerPage, ZnodeAccessError> {
        let session = self.sessions.session(cx, name, path).await?;
        let stat = session.stat(path).await?;
        let mut page = None;
        if options.revision != revision(&stat) {
            let readable = cx.rights().paths(Verb::ZnodeRead, name);
            page = Some(self.read_page(cx, name, path, query, &readable, !options.has_tree).await?);
        }
        let read_at = self.clock.now();
        let needs_branch = options.has_tree && page.is_some();
        // The page's stat is the newer one, and its revision must not be ahead of the names.
        let stat = page.as_ref().map_or(stat, |page| page.stat.clone());
        let names = self.child_names(name, &session, path, &stat, false).await?;
        let children = async {
            let Some(names) = &names else {
                let branch = needs_branch
                    .then(|| levels::unlisted_level(path, stat.num_children.unsigned_abs()));
                return Ok((branch, Some(child_table::unlisted(&stat))));
            };
            let window = if needs_branch {
                Some(read_window(&session, path, names, &WindowQuery::default()).await?)
            } else {
                None
            };
            let (branch, rows) = window.unzip();
            let table = child_table::read(
                &session,
                path,
                names,
                &rows.unwrap_or_default(),
                query,
                options.is_refresh,
                read_at,
            )
            .await?;
            Ok::<_, ReadError>((branch, table))
        };
        let detail = async {
            let Some(page) = page else { return (Vec::new(), ZnodeDetail::Unchanged) };
            let mut page =
                self.add_context(cx, name, page, names.as_deref(), options.is_refresh).await;
            (std::mem::take(&mut page.levels), ZnodeDetail::Found(Box::new(page)))
        };
        // One waits for ZooKeeper, the other mostly for Postgres.
        let (children, (mut levels, detail)) = tokio::join!(children, detail);
        let (branch, table) = children?;
        levels.extend(branch);
        Ok(ExplorerPage {
            query: query.clone(),
            path: path.clone(),
            levels,
            detail,
            table,
            read_at,
        })
    }

    /// Adds the available actions, past changes, bookmarks, and the clients that hold or wait for
    /// the znode.
    async fn add_context(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        page: ZnodePage,
        children: Option<&NameList>,
        is_refresh: bool,
    ) -> ZnodePage {
        let mut actions = self.allowed_znode_actions(cx, name, &page.path);
        actions.retain(|action| *action != ZnodeAction::Clear || page.stat.num_children > 0);
        let (bookmarks, changes, ephemeral_owner, queue) = tokio::join!(
            self.bookmarks(cx, name),
            self.try_list_znode_changes(cx, name, &page.path),
            self.clients.find_ephemeral_owner(cx, name, &page.stat, is_refresh),
            self.queue(cx, name, &page, children, is_refresh)
        );
        ZnodePage { actions, changes, ephemeral_owner, queue, bookmarks, ..page }
    }

    /// Builds the page of a missing znode from the ancestors that exist.
    async fn read_ancestors(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        path: &ZnodePath,
        query: &ZnodeQuery,
        options: &ExplorerOptions,
    ) -> Result<ExplorerPage, ZnodeAccessError> {
        let session = self.sessions.session(cx, name, path).await?;
        let readable = cx.rights().paths(Verb::ZnodeRead, name);
        let mut ancestry = path.ancestry();
        ancestry.truncate(DEEP_PATH_LEVELS);
        let stats = session.stats(&ancestry).await?;
        let existing = stats
            .iter()
            .position(|stat| *stat == StatResult::NotFound)
            .unwrap_or(stats.len())
            .min(path.depth());
        let mut levels = Vec::new();
        if !options.has_tree {
            levels = levels::read(
                self,
                name,
                &session,
                &ancestry,
                &stats,
                &readable,
                &ZnodeQuery::default(),
            )
            .await?;
            levels.truncate(existing);
        }
        let nearest = ancestry[..existing]
            .last()
            .filter(|ancestor| readable.iter().any(|root| root.contains(ancestor)));
        let detail = ZnodeDetail::Missing(nearest.cloned());
        Ok(ExplorerPage {
            query: query.clone(),
            path: path.clone(),
            levels,
            detail,
            table: None,
            read_at: self.clock.now(),
        })
    }

    async fn read_branch(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        path: &ZnodePath,
        window: &WindowQuery,
        is_exact: bool,
    ) -> Result<ChildrenPage, ZnodeAccessError> {
        let session = self.sessions.session(cx, name, path).await?;
        let stat = match session.stat(path).await {
            Err(ReadError::NoNode) => {
                return Ok(ChildrenPage { is_listed: true, ..levels::unlisted_level(path, 0) });
            }
            Err(ReadError::NoAuth) => return Ok(levels::unlisted_level(path, 0)),
            stat => stat?,
        };
        Ok(match self.child_names(name, &session, path, &stat, is_exact).await? {
            Some(names) => read_window(&session, path, &names, window).await?.0,
            None => levels::unlisted_level(path, stat.num_children.unsigned_abs()),
        })
    }

    /// Returns `None` if the list is too long, or an ACL hides it.
    pub(super) async fn child_names(
        &self,
        name: &EnsembleName,
        session: &Session,
        path: &ZnodePath,
        stat: &Stat,
        is_exact: bool,
    ) -> Result<Option<Arc<NameList>>, ReadError> {
        if stat.num_children == 0 {
            return Ok(Some(Arc::default()));
        }
        let recent =
            if is_exact { None } else { self.names.recent_stat(name, session, path, stat).await };
        match levels::list(
            self,
            name,
            session,
            path,
            recent.as_ref().unwrap_or(stat),
            MAX_CHILD_LIST_BYTES,
        )
        .await
        {
            Err(ReadError::NoNode) => Ok(Some(Arc::default())),
            names => names,
        }
    }
}

/// Reads a window of a branch. Also returns the children with their whole stats, for the table.
async fn read_window(
    session: &Session,
    path: &ZnodePath,
    names: &NameList,
    window: &WindowQuery,
) -> Result<(ChildrenPage, Vec<ChildRow>), ReadError> {
    let total = names.len() as u32;
    let indexes = window_rows(names, window);
    let offset = indexes.start as u32;
    let shown: Vec<&str> = names.range(indexes).collect();
    if shown.iter().map(|name| name.len()).sum::<usize>() > MAX_WINDOW_BYTES {
        return Ok((levels::unlisted_level(path, total), Vec::new()));
    }
    let rows = child_table::read_rows(session, path, &shown, &[]).await?;
    let children = rows.iter().map(|row| Child::new(row.name.clone(), row.stat.as_ref())).collect();
    Ok((ChildrenPage { path: path.clone(), children, total, offset, is_listed: true }, rows))
}

fn window_rows(names: &NameList, window: &WindowQuery) -> Range<usize> {
    if window.name.is_empty() && window.index == 0 && names.len() > WINDOW_ROWS {
        return 0..FIRST_WINDOW_ROWS as usize;
    }
    let index = if window.name.is_empty() {
        window.index as usize
    } else {
        names.partition_point(|name| name < window.name.as_str())
    };
    let start = index.saturating_sub(ROWS_BEFORE).min(names.len().saturating_sub(WINDOW_ROWS));
    start..start + WINDOW_ROWS
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rows(children: usize, name: &str, index: u32) -> Range<usize> {
        let names: NameList = (0..children).map(|n| format!("n-{n:03}")).collect();
        window_rows(&names, &WindowQuery { path: String::new(), name: name.into(), index })
    }

    #[test]
    fn window_surrounds_name_or_index_and_stays_full() {
        for (name, index, start) in [
            ("", 1, 0),
            ("", 500, 440),
            ("", u32::MAX, 800),
            ("n-300", 7, 240),
            ("n-3", 7, 240),
            ("z", 0, 800),
        ] {
            assert_eq!(rows(1_000, name, index), start..start + 200, "{name} {index}");
        }
    }

    #[test]
    fn first_window_is_short_unless_it_can_hold_the_whole_branch() {
        assert_eq!(rows(201, "", 0), 0..100);
        assert_eq!(rows(200, "", 0), 0..200);
    }
}
