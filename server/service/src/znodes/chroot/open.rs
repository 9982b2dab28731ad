//! Finds the znodes of a tenant that others may read or write, and closes them as ordinary changes
//! of ACLs.

use std::mem::take;

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, Verb, audit::AuditAction, error::AppError, tenants::Tenant, znodes::ZnodePath,
};
use menagerie_view::{
    requests::page::Submitted,
    tenants::{Closed, ClosingPlan},
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{ReadError, Walk, Write},
};
use serde_json::json;

use super::{ZnodeAcl, read_acls};
use crate::{
    boxed,
    lookup::require_tenant,
    znodes::{AppliedChange, ZnodeAccessError, ZnodeService, change::ChangeRecord},
};

const MAX_LISTED_PATHS: usize = 20;
/// A change ends once it has reached one of these. Both leave room for one more read within the
/// limits of an undo and a request.
const WRITES_PER_CHANGE: usize = 4_000;
const BYTES_PER_CHANGE: usize = 1 << 20;

#[derive(Default)]
pub(crate) struct OpenZnodes {
    pub count: u64,
    /// Those among them whose ACLs the session may not change.
    pub locked: u64,
    pub first: Vec<ZnodePath>,
}

impl ZnodeService {
    /// Searches with the tenant's login. It doesn't authorize.
    pub(crate) async fn find_open_znodes(
        &self,
        tenant: &Tenant,
        max_listed: usize,
    ) -> Result<OpenZnodes, ZnodeAccessError> {
        Ok(search(&self.tenant_session(&tenant.name).await?, tenant, max_listed).await?)
    }

    #[boxed]
    pub async fn plan_closing(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<ClosingPlan> {
        let (tenant, session) = self.open_for_closing(cx, name).await?;
        let open = search(&session, &tenant, MAX_LISTED_PATHS)
            .await
            .map_err(|error| to_error(name, error))?;
        Ok(ClosingPlan {
            znodes: open.count - open.locked,
            first: open.first,
            locked: open.locked,
            affected: Box::pin(self.clients.list_outsiders(cx, &tenant)).await?,
            policy: self.admission.znode_decision(name, &[Verb::ZnodeWrite]).await?,
        })
    }

    /// Closes the open znodes in changes that can each be undone. If the policies ask for a
    /// request, it files only the first change.
    ///
    /// Ephemeral znodes get changes of their own, because the end of a session would keep the
    /// others from being undone.
    #[boxed]
    pub async fn close_open_znodes(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        reason: &str,
    ) -> Result<Submitted<Closed>> {
        let (tenant, session) = self.open_for_closing(cx, name).await?;
        let reason = self.validate_znode_reason(name, reason).await?;
        let mut closed = Closed::default();
        let mut walk = Walk::new(&ZnodePath::root());
        let (mut persistent, mut ephemeral) = (Vec::new(), Vec::new());
        loop {
            let znodes =
                read_acls(&session, &mut walk).await.map_err(|error| to_error(name, error))?;
            let has_ended = znodes.is_none();
            for ZnodeAcl { path, acl, stat } in znodes.into_iter().flatten() {
                if tenant.is_open_to_others(&acl)
                    && session.identity.is_granted(&acl, |entry| entry.admin)
                {
                    let write = Write::Acl {
                        path,
                        acl: tenant.close(&acl).into(),
                        version: stat.aversion,
                        czxid: Some(stat.czxid),
                    };
                    if stat.is_ephemeral() { ephemeral.push(write) } else { persistent.push(write) }
                }
            }
            for (writes, are_ephemeral) in [(&mut persistent, false), (&mut ephemeral, true)] {
                if writes.is_empty() || !(has_ended || is_full(writes)) {
                    continue;
                }
                let count = writes.len() as u64;
                match Box::pin(self.submit_closing(cx, name, &session, take(writes), reason)).await
                {
                    Ok(Submitted::Started(applied)) => {
                        closed.znodes += count;
                        closed.changes.push(applied.number);
                    }
                    Ok(Submitted::Requested(id)) => return Ok(Submitted::Requested(id)),
                    // Locks come and go. The finding reports those that stay open.
                    Err(error)
                        if are_ephemeral
                            && matches!(
                                error.kind,
                                AppError::NoZnode { .. } | AppError::ZnodeBlocked { .. }
                            )
                            && closed.znodes > 0 => {}
                    Err(error) => return Err(error),
                }
            }
            if has_ended {
                return Ok(Submitted::Started(closed));
            }
        }
    }

    async fn open_for_closing(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<(Tenant, Session)> {
        let root = ZnodePath::root();
        cx.authorize_at(Verb::ZnodeWrite, name, &root)?;
        cx.authorize(Verb::View, name)?;
        let status = self.lookup.status_of(name)?;
        let tenant = require_tenant(&status)?.clone();
        let session = self.require_session(cx, name, &root).await?;
        session.sync().await.map_err(|error| to_error(name, error))?;
        Ok((tenant, session))
    }

    async fn submit_closing(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        session: &Session,
        writes: Vec<Write>,
        reason: &str,
    ) -> Result<Submitted<AppliedChange>> {
        let root = ZnodePath::root();
        let record = ChangeRecord {
            action: AuditAction::SetZnodeAcl,
            reason,
            path: root.clone(),
            details: json!({ "znode": root, "znodes": writes.len(), "closes_open_znodes": true }),
            undoes: None,
            counters: Vec::new(),
            needs_undo: true,
            clears: None,
        };
        self.submit_writes(cx, name, &root, session.clone(), writes, record).await
    }
}

async fn search(
    session: &Session,
    tenant: &Tenant,
    max_listed: usize,
) -> Result<OpenZnodes, ReadError> {
    let mut walk = Walk::new(&ZnodePath::root());
    let mut open = OpenZnodes::default();
    while let Some(znodes) = read_acls(session, &mut walk).await? {
        for znode in znodes.into_iter().filter(|znode| tenant.is_open_to_others(&znode.acl)) {
            open.count += 1;
            open.locked += u64::from(!session.identity.is_granted(&znode.acl, |entry| entry.admin));
            if open.first.len() < max_listed {
                open.first.push(znode.path);
            }
        }
    }
    Ok(open)
}

fn is_full(writes: &[Write]) -> bool {
    writes.len() >= WRITES_PER_CHANGE
        || writes.iter().map(Write::bytes).sum::<usize>() >= BYTES_PER_CHANGE
}

fn to_error(name: &EnsembleName, error: ReadError) -> Error {
    ZnodeAccessError::from(error).into_error(name, &ZnodePath::root())
}
