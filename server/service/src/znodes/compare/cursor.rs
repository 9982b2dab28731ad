//! Reads two trees side by side. Both are walked in the same order, so each is read once and
//! neither is held in memory.

use menagerie_core::error::Result;
use menagerie_model::{
    EnsembleName,
    znodes::{ZnodePath, cmp_walk_order},
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{Step, Walk},
};

use crate::znodes::ZnodeAccessError;

/// Tells from a walk's root and a path whether that znode is compared.
type Filter = fn(&ZnodePath, &ZnodePath) -> bool;

/// The walk of one tree, and its next step. It skips ephemeral znodes, which always differ.
pub struct Cursor<'a> {
    name: &'a EnsembleName,
    session: &'a Session,
    root: ZnodePath,
    filter: Filter,
    walk: Walk,
    next: Option<Step>,
}

impl<'a> Cursor<'a> {
    /// Begins at `root`, or after `last`.
    pub async fn open(
        name: &'a EnsembleName,
        session: &'a Session,
        root: &ZnodePath,
        last: Option<ZnodePath>,
        filter: Filter,
    ) -> Result<Self> {
        let walk = Walk::resume(session, root, last.as_ref()).await;
        let walk = walk.map_err(|error| ZnodeAccessError::from(error).into_error(name, root))?;
        let mut cursor = Self { name, session, root: root.clone(), filter, walk, next: None };
        cursor.take().await?;
        Ok(cursor)
    }

    /// Returns the next step, and reads ahead to the one after.
    pub async fn take(&mut self) -> Result<Option<Step>> {
        let taken = self.next.take();
        loop {
            let step = self.walk.next(self.session).await.map_err(ZnodeAccessError::from);
            match step.map_err(|error| error.into_error(self.name, &self.root))? {
                Some(Step::Found(znode)) if znode.stat.is_ephemeral() => {}
                Some(step) if !(self.filter)(&self.root, step.path()) => {}
                next => {
                    self.next = next;
                    return Ok(taken);
                }
            }
        }
    }

    /// Skips the descendants of a znode that has been taken.
    pub async fn skip_below(&mut self, relative_path: &str) -> Result<()> {
        let prefix = format!("{relative_path}/");
        while self.peek().is_some_and(|next| relative_path.is_empty() || next.starts_with(&prefix))
        {
            self.take().await?;
        }
        Ok(())
    }

    /// Returns the relative path of [`Walk::denied_ancestor`].
    pub fn denied_ancestor(&self) -> Option<String> {
        Some(self.relative(self.walk.denied_ancestor.as_ref()?).to_owned())
    }

    async fn take_at(&mut self, relative_path: &str) -> Result<Option<Step>> {
        if self.peek() == Some(relative_path) { self.take().await } else { Ok(None) }
    }

    fn peek(&self) -> Option<&str> {
        Some(self.relative(self.next.as_ref()?.path()))
    }

    fn relative<'p>(&self, path: &'p ZnodePath) -> &'p str {
        path.as_str().strip_prefix(self.root.as_str()).unwrap_or_default().trim_start_matches('/')
    }
}

/// One path, with its step in each tree that has it.
pub struct Pair {
    pub relative_path: String,
    pub source: Option<Step>,
    pub target: Option<Step>,
}

pub async fn next_pair(source: &mut Cursor<'_>, target: &mut Cursor<'_>) -> Result<Option<Pair>> {
    let first = source.peek().into_iter().chain(target.peek()).min_by(|a, b| cmp_walk_order(a, b));
    let Some(relative_path) = first.map(str::to_owned) else { return Ok(None) };
    let (source, target) =
        tokio::try_join!(source.take_at(&relative_path), target.take_at(&relative_path))?;
    Ok(Some(Pair { relative_path, source, target }))
}
