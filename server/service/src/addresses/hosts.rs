//! Resolves the hosts of a connect string, and checks them against the allowed list.

use std::{net::IpAddr, time::Duration};

use futures::future::join_all;
use menagerie_core::{
    addresses::{AllowList, EnsembleAddress, HostPort},
    error::{LogError, Result},
};
use menagerie_model::{addresses::AddressError, form_field::Field};
use tokio::{net::lookup_host, time::timeout};

use super::{AddressService, refusal};
use crate::boxed;

const RESOLVE_TIMEOUT: Duration = Duration::from_secs(3);
/// The most addresses that are taken from one name.
const MAX_IPS: usize = 32;

/// An entry of a connect string with its IP addresses, all of which are allowed.
pub(super) struct ResolvedHost {
    pub entry: HostPort,
    pub ips: Vec<IpAddr>,
}

impl AddressService {
    pub(super) async fn check_hosts(&self, address: &EnsembleAddress) -> Result<Vec<ResolvedHost>> {
        let allowed = AllowList::Only(self.store.allowed_addresses().await?);
        let hosts = &address.connect_string.hosts;
        let resolved = join_all(hosts.iter().map(|entry| resolve(&entry.host))).await;
        // One name that doesn't resolve may be that of a lost server.
        if let Some(first) = hosts.first()
            && resolved.iter().all(Vec::is_empty)
        {
            return Err(refusal(
                Field::ConnectString,
                AddressError::Unresolved(first.host.clone()),
            ));
        }
        for (entry, ips) in hosts.iter().zip(&resolved) {
            let ports =
                [(Field::ConnectString, Some(entry.port)), (Field::AdminPort, address.admin_port)];
            for (field, port) in ports {
                let Some(port) = port else { continue };
                if let Some(ip) = ips.iter().find(|ip| !allowed.admits(&entry.host, **ip, port)) {
                    // A name can't allow loopback, so the error names what has to be listed.
                    let host = if ip.is_loopback() { ip.to_string() } else { entry.host.clone() };
                    return Err(refusal(
                        field,
                        AddressError::NotAllowed(HostPort { host, port }.to_string()),
                    ));
                }
            }
        }
        Ok(hosts
            .iter()
            .cloned()
            .zip(resolved)
            .map(|(entry, ips)| ResolvedHost { entry, ips })
            .collect())
    }
}

/// Returns the addresses of a host in order, or none if it doesn't resolve.
///
/// Like Java's client, it prefers IPv4. A server with both kinds would otherwise count twice.
#[boxed]
pub async fn resolve(host: &str) -> Vec<IpAddr> {
    let found = timeout(RESOLVE_TIMEOUT, lookup_host((host, 0)))
        .await
        .unwrap_or_else(|elapsed| Err(elapsed.into()));
    let mut ips: Vec<IpAddr> = found
        .ok_or_debug("could not resolve a host")
        .into_iter()
        .flatten()
        .map(|address| address.ip().to_canonical())
        .collect();
    if ips.iter().any(IpAddr::is_ipv4) {
        ips.retain(IpAddr::is_ipv4);
    }
    ips.sort_unstable();
    ips.dedup();
    ips.truncate(MAX_IPS);
    ips
}
