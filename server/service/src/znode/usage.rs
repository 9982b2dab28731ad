//! Measures the size of a tree's branches and their growth. Measurements are compared only if they used the same credentials.

use menagerie_core::{context::OpContext, error::Result};
use menagerie_model::{
    EnsembleName, Verb,
    access::Role,
    znode::{ZnodePath, usage::Usage, usage_page::UsagePage},
};
use menagerie_zookeeper::session::Session;
use tokio::time::timeout;

use super::{PATIENCE, Trouble, first_readable, parse, route::everywhere};
use crate::Services;

/// The number of levels along the largest branch that are measured daily.
const DAILY_LEVELS: usize = 3;
/// The sets of roles that may have different credentials.
const READERS: [&[Role]; 4] = [&[Role::Viewer], &[Role::Editor], &[Role::Admin], &[Role::Admin, Role::Editor]];

impl Services {
    /// Measures a tree now. Without Postgres there is nothing to compare it with.
    pub async fn znode_usage(&self, cx: &OpContext, name: &EnsembleName, path: &str) -> Result<UsagePage> {
        cx.authorize(Verb::ZnodeRead, name)?;
        let asked = parse(path)?;
        let path = first_readable(cx, name, &asked).unwrap_or(asked);
        cx.authorize_at(Verb::ZnodeRead, name, &path)?;
        self.status_of(name)?;
        let session = self.session_of(cx, name, &path).await?;
        let now = self.measure(&session, name, &path).await?;
        let earlier = timeout(PATIENCE, self.store.earlier_usage(name, &tree(&session, &path), now.at)).await;
        let earlier = earlier.ok().and_then(|read| read.ok()?).filter(|earlier| earlier.at >= self.lifetime_start(name));
        let can_go_up = path.parent().is_some_and(|parent| cx.rights().may_at(Verb::ZnodeRead, name, &parent));
        Ok(UsagePage { ensemble: name.clone(), now, earlier, can_go_up })
    }

    /// Measures an ensemble's root and the levels along its largest branch, skipping those already measured today.
    pub async fn measure_daily(&self, name: &EnsembleName) -> Result<()> {
        let mut measured = Err(Trouble::Denied(ZnodePath::root()).into_error(name, &ZnodePath::root()));
        for roles in READERS {
            // The ensemble may accept only some of these credentials.
            measured = measured.or(self.measure_daily_as(roles, name).await);
        }
        measured
    }

    async fn measure_daily_as(&self, roles: &[Role], name: &EnsembleName) -> Result<()> {
        let mut path = ZnodePath::root();
        let session =
            self.session_for(&everywhere(roles), name, &path).await.map_err(|error| Trouble::from(error).into_error(name, &path))?;
        for _ in 0..DAILY_LEVELS {
            let usage = match self.store.todays_usage(name, &tree(&session, &path), self.clock.now()).await? {
                Some(usage) => usage,
                None => self.measure(&session, name, &path).await?,
            };
            let Some(largest) = usage.branches.into_iter().find(|branch| branch.children > 0) else { break };
            path = largest.path;
        }
        Ok(())
    }

    async fn measure(&self, session: &Session, name: &EnsembleName, path: &ZnodePath) -> Result<Usage> {
        let usage = session.usage(path, self.clock.now()).await.map_err(|error| Trouble::from(error).into_error(name, path))?;
        // If this isn't saved, tomorrow's measurement merely has no comparison.
        drop(timeout(PATIENCE, self.store.keep_usage(name, &tree(session, path), &usage)).await);
        Ok(usage)
    }
}

/// Returns the key of a measurement: its path and the session's credentials.
fn tree(session: &Session, path: &ZnodePath) -> String {
    serde_json::json!([path, &session.known_as[..]]).to_string()
}
