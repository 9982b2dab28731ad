//! Ensembles outside Kubernetes, and the addresses at which they may be.

use std::{collections::BTreeSet, net::SocketAddr};

use menagerie_core::addresses::{AllowedAddress, EnsembleAddress};
use menagerie_model::{EnsembleName, Timestamp, Uid};

use super::{AuditIntent, Result, Store, audit::append_done, error::run_query};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredAddress {
    pub address: EnsembleAddress,
    pub uid: Uid,
    pub created_at: Timestamp,
}

/// What was last found at an address, for a replica that starts while none of its hosts responds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FoundMembers {
    /// The text of `/zookeeper/config`.
    pub configuration: Option<String>,
    /// The servers that have shared a session with a host of the connect string.
    pub proven: BTreeSet<SocketAddr>,
}

pub enum AddressChange<'a> {
    Add(&'a StoredAddress),
    /// Changes an address that still is as `before`. Another UID makes it another ensemble of the
    /// same name.
    Replace {
        before: &'a StoredAddress,
        after: &'a StoredAddress,
    },
    Remove(&'a Uid),
    Allow(&'a AllowedAddress),
    Disallow(&'a AllowedAddress),
}

impl Store {
    /// Lists the ensembles by group and name.
    pub async fn ensemble_addresses(&self) -> Result<Vec<StoredAddress>> {
        let query = sqlx::query!(
            "select group_name, name, uid, connect_string, uses_tls, admin_port, created_at
             from ensemble_address order by group_name, name"
        );
        let rows = run_query("read the ensembles' addresses", query.fetch_all(&self.pool)).await?;
        let stored = rows.into_iter().filter_map(|row| {
            let name = EnsembleName::by_address(row.group_name, row.name);
            let connect_string = self
                .unreadable
                .check("ensemble_address", &name, row.connect_string.parse())
                .ok()?;
            let admin_port = row.admin_port.map(|port| port as u16);
            let address =
                EnsembleAddress { name, connect_string, uses_tls: row.uses_tls, admin_port };
            Some(StoredAddress { address, uid: row.uid.into(), created_at: row.created_at.into() })
        });
        Ok(stored.collect())
    }

    pub async fn allowed_addresses(&self) -> Result<Vec<AllowedAddress>> {
        let query = sqlx::query_scalar!("select pattern from allowed_address order by pattern");
        let patterns = run_query("read the allowed addresses", query.fetch_all(&self.pool)).await?;
        Ok(patterns
            .iter()
            .filter_map(|pattern| {
                self.unreadable.check("allowed_address", pattern, pattern.parse()).ok()
            })
            .collect())
    }

    /// Applies and audits a change atomically. Returns false if the row to add exists, or the one
    /// to change doesn't.
    pub async fn change_addresses(
        &self,
        change: AddressChange<'_>,
        intent: &AuditIntent,
    ) -> Result<bool> {
        run_query("change addresses", async {
            let mut tx = self.begin().await?;
            let new_ensemble = match change {
                AddressChange::Add(added) => Some(&added.address.name),
                AddressChange::Replace { before, after } if before.uid != after.uid => {
                    Some(&after.address.name)
                }
                _ => None,
            };
            if let Some(name) = new_ensemble {
                let forget = sqlx::query!(
                    "delete from znode_bookmark where cluster = $1 and namespace = $2
                       and ensemble = $3",
                    name.cluster,
                    name.namespace,
                    name.name,
                );
                forget.execute(&mut *tx).await?;
            }
            let query = match change {
                AddressChange::Add(StoredAddress { address, uid, created_at }) => sqlx::query!(
                    "insert into ensemble_address (group_name, name, uid, connect_string, uses_tls,
                       admin_port, created_at)
                     values ($1, $2, $3, $4, $5, $6, $7) on conflict do nothing",
                    address.name.namespace,
                    address.name.name,
                    uid.as_str(),
                    address.connect_string.to_string(),
                    address.uses_tls,
                    address.admin_port.map(i32::from),
                    created_at.to_datetime(),
                ),
                AddressChange::Replace {
                    before,
                    after: StoredAddress { address, uid, created_at },
                } => sqlx::query!(
                    "update ensemble_address
                     set configuration = case when connect_string = $4 then configuration end,
                         proven_members = case when connect_string = $4 then proven_members
                           else '{}' end,
                         uid = $3, connect_string = $4, uses_tls = $5, admin_port = $6,
                           created_at = $7
                     where uid = $1 and connect_string = $2",
                    before.uid.as_str(),
                    before.address.connect_string.to_string(),
                    uid.as_str(),
                    address.connect_string.to_string(),
                    address.uses_tls,
                    address.admin_port.map(i32::from),
                    created_at.to_datetime(),
                ),
                AddressChange::Remove(uid) => {
                    sqlx::query!("delete from ensemble_address where uid = $1", uid.as_str())
                }
                AddressChange::Allow(entry) => {
                    sqlx::query!(
                        "insert into allowed_address (pattern) values ($1) on conflict do nothing",
                        entry.to_string()
                    )
                }
                AddressChange::Disallow(entry) => sqlx::query!(
                    "delete from allowed_address where pattern = $1",
                    entry.to_string()
                ),
            };
            if query.execute(&mut *tx).await?.rows_affected() == 0 {
                return Ok(false);
            }
            append_done(&mut tx, intent).await?;
            tx.commit().await.map(|()| true)
        })
        .await
    }

    pub async fn found_members(&self, stored: &StoredAddress) -> Result<FoundMembers> {
        let query = sqlx::query!(
            "select configuration, proven_members from ensemble_address
             where uid = $1 and connect_string = $2",
            stored.uid.as_str(),
            stored.address.connect_string.to_string(),
        );
        let Some(row) =
            run_query("read an ensemble's last members", query.fetch_optional(&self.pool)).await?
        else {
            return Ok(FoundMembers::default());
        };
        let proven = row
            .proven_members
            .iter()
            .filter_map(|text| self.unreadable.check("ensemble_address", text, text.parse()).ok());
        Ok(FoundMembers { configuration: row.configuration, proven: proven.collect() })
    }

    /// Does nothing if the address has changed since.
    pub async fn save_found_members(
        &self,
        stored: &StoredAddress,
        found: &FoundMembers,
    ) -> Result<()> {
        let proven: Vec<String> = found.proven.iter().map(ToString::to_string).collect();
        let query = sqlx::query!(
            "update ensemble_address set configuration = $3, proven_members = $4
             where uid = $1 and connect_string = $2
               and (configuration, proven_members) is distinct from ($3, $4)",
            stored.uid.as_str(),
            stored.address.connect_string.to_string(),
            found.configuration,
            &proven,
        );
        run_query("save an ensemble's last members", query.execute(&self.pool)).await.map(drop)
    }
}
