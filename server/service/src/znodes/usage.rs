//! Measures the size of a tree's branches and their growth. Measurements are compared only if they
//! used the same credentials.

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    EnsembleName, Verb,
    access::Role,
    znodes::{
        ZnodePath,
        usage::{Usage, UsageDetail},
    },
};
use menagerie_view::znodes::usage::UsagePage;
use menagerie_zookeeper::session::Session;
use tokio::time::timeout;

use super::{DATABASE_TIMEOUT, ZnodeAccessError, ZnodeService, first_readable, parse_path};
use crate::{boxed, sessions::global_rights};

/// The number of levels along the largest branch that are measured daily.
const DAILY_LEVELS: usize = 3;
/// The sets of roles that may have different credentials.
const READER_ROLES: [&[Role]; 4] =
    [&[Role::Viewer], &[Role::Editor], &[Role::Admin], &[Role::Admin, Role::Editor]];

impl ZnodeService {
    /// Measures a tree now. Omits the comparison with an earlier measurement if Postgres is
    /// unavailable.
    #[boxed]
    pub async fn znode_usage(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        path: &str,
    ) -> Result<UsagePage> {
        cx.authorize(Verb::ZnodeRead, name)?;
        let requested = parse_path(path)?;
        let path = first_readable(cx, name, &requested).unwrap_or(requested);
        cx.authorize_at(Verb::ZnodeRead, name, &path)?;
        self.lookup.status_of(name)?;
        let session = self.require_session(cx, name, &path).await?;
        let (current, detail) = self.measure(&session, name, &path).await?;
        self.clients.suspect(name, &current);
        let earlier = timeout(
            DATABASE_TIMEOUT,
            self.store.earlier_usage(name, &usage_key(&session, &path), current.at),
        )
        .await;
        let earlier = earlier
            .ok()
            .and_then(|read| read.ok()?)
            .filter(|earlier| earlier.at >= self.lookup.lifetime_start(name));
        let can_go_up =
            path.parent().is_some_and(|parent| cx.rights().may_at(Verb::ZnodeRead, name, &parent));
        Ok(UsagePage { ensemble: name.clone(), now: current, detail, earlier, can_go_up })
    }

    /// Measures an ensemble's root and the levels along its largest branch, skipping those already
    /// measured today.
    #[boxed]
    pub async fn measure_daily(&self, name: &EnsembleName) -> Result<()> {
        let mut result =
            Err(ZnodeAccessError::Denied(ZnodePath::root()).into_error(name, &ZnodePath::root()));
        for roles in READER_ROLES {
            // The ensemble may accept only some of these credentials.
            result = result.or(self.measure_daily_as(roles, name).await);
        }
        result
    }

    async fn measure_daily_as(&self, roles: &[Role], name: &EnsembleName) -> Result<()> {
        let mut path = ZnodePath::root();
        let session = self
            .sessions
            .session_for(&global_rights(roles), name, &path)
            .await
            .map_err(|error| ZnodeAccessError::from(error).into_error(name, &path))?;
        for _ in 0..DAILY_LEVELS {
            let usage = match self
                .store
                .todays_usage(name, &usage_key(&session, &path), self.clock.now())
                .await?
            {
                Some(usage) => usage,
                None => self.measure(&session, name, &path).await?.0,
            };
            self.clients.suspect(name, &usage);
            let Some(largest) = usage.branches.into_iter().find(|branch| branch.children > 0)
            else {
                break;
            };
            path = largest.path;
        }
        Ok(())
    }

    async fn measure(
        &self,
        session: &Session,
        name: &EnsembleName,
        path: &ZnodePath,
    ) -> Result<(Usage, UsageDetail)> {
        let (usage, detail) = session
            .usage(path, self.clock.now())
            .await
            .map_err(|error| ZnodeAccessError::from(error).into_error(name, path))?;
        // If this isn't saved, tomorrow's measurement merely has no comparison.
        drop(
            timeout(
                DATABASE_TIMEOUT,
                self.store.save_usage(name, &usage_key(session, path), &usage),
            )
            .await,
        );
        Ok((usage, detail))
    }
}

/// Returns the key of a measurement: its path and the session's credentials.
fn usage_key(session: &Session, path: &ZnodePath) -> String {
    serde_json::json!([path, &session.credential_ids[..]]).to_string()
}
