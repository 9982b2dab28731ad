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
        job::change::{Batch, Change},
    },
};

/// Passes over the znodes whose ACLs the session may not read or change.
pub struct OpenAcls {
    tenant: Tenant,
    walk: Walk,
    /// The number of znodes at the tenant's last check.
    expected: Option<u64>,
}

impl OpenAcls {
    pub fn open(service: &ZnodeService, name: &EnsembleName) -> Result<Self> {
        let status = service.lookup.status_of(name)?;
        Ok(Self {
            tenant: require_tenant(&status)?.clone(),
            walk: Walk::new(&ZnodePath::root()),
            expected: status.znodes,
        })
    }
}

#[async_trait]
impl Source for OpenAcls {
    async fn next(&mut self, reading: &mut Reading) -> Read<Option<Batch>> {
        let Reading { session, totals, .. } = reading;
        let Some(znodes) = read_acls(session, &mut self.walk).await? else { return Ok(None) };
        let mut batch = Batch::default();
        for ZnodeAcl { path, acl, stat } in znodes {
            totals.read += 1;
            if !self.tenant.is_open_to_others(&acl)
                || !session.identity.is_granted(&acl, |entry| entry.admin)
            {
                continue;
            }
            totals.add_first(&path);
            let closed = self.tenant.close(&acl).into();
            batch.changes.push(Change::set_acl(path, closed, Some(acl), stat.aversion, stat.czxid));
        }
        totals.expected = self.expected.filter(|expected| *expected >= totals.read);
        Ok(Some(batch))
    }
}
