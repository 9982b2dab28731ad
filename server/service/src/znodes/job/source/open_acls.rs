//! Closes the znodes of a tenant that others may read or write.

use async_trait::async_trait;
use menagerie_core::error::Result;
use menagerie_model::{EnsembleName, tenants::Tenant, znodes::ZnodePath};
use menagerie_zookeeper::znodes::Walk;

use super::{Read, Reading, Source};
use crate::{
    lookup::require_tenant,
    znodes::{
        ZnodeService,
        chroot::{ZnodeAcl, read_acls},
        job::change::{BATCH_BYTES, BATCH_ZNODES, Batch, Change},
    },
};

/// Passes over the znodes whose ACLs the session may not read or change.
pub struct OpenAcls {
    tenant: Tenant,
    walk: Walk,
    /// The number of znodes at the tenant's last check.
    expected: Option<u64>,
    /// These wait for the end, or until they fill a batch, because a lock that is taken anew stops
    /// the job.
    ephemeral: Vec<Change>,
    has_ended: bool,
}

impl OpenAcls {
    pub fn open(service: &ZnodeService, name: &EnsembleName) -> Result<Self> {
        let status = service.lookup.status_of(name)?;
        Ok(Self {
            tenant: require_tenant(&status)?.clone(),
            walk: Walk::new(&ZnodePath::root()),
            expected: status.znodes,
            ephemeral: Vec::new(),
            has_ended: false,
        })
    }
}

#[async_trait]
impl Source for OpenAcls {
    async fn next(&mut self, reading: &mut Reading) -> Read<Option<Batch>> {
        if self.has_ended {
            return Ok(None);
        }
        let Reading { session, totals, .. } = reading;
        let znodes = read_acls(session, &mut self.walk).await?;
        self.has_ended = znodes.is_none();
        let mut batch = Batch::default();
        for ZnodeAcl { path, acl, stat } in znodes.into_iter().flatten() {
            totals.read += 1;
            if !self.tenant.is_open_to_others(&acl)
                || !session.identity.is_granted(&acl, |entry| entry.admin)
            {
                continue;
            }
            totals.add_first(&path);
            let closed = self.tenant.close(&acl).into();
            let change = Change::set_acl(path, closed, Some(acl), stat.aversion, stat.czxid);
            if stat.is_ephemeral() {
                self.ephemeral.push(change);
            } else {
                batch.changes.push(change);
            }
        }
        totals.expected = self.expected.filter(|expected| *expected >= totals.read);
        if self.has_ended
            || self.ephemeral.len() >= BATCH_ZNODES
            || self.ephemeral.iter().map(Change::bytes).sum::<usize>() >= BATCH_BYTES
        {
            batch.changes.append(&mut self.ephemeral);
        }
        Ok(Some(batch))
    }
}
