//! English messages about the faults that keep members from serving, as found in their logs.

use menagerie_model::{MyId, ServerFault};

use super::{finding::member_list, list};
use crate::number::thousands;

/// Describes the fault in a full sentence.
pub fn fact(members: &[MyId], fault: &ServerFault) -> String {
    let subject = member_list(members);
    let is_plural = members.len() != 1;
    let (has, is) = if is_plural { ("have", "are") } else { ("has", "is") };
    match fault {
        ServerFault::DiskFull { volumes } if volumes.is_empty() => format!("{subject} {has} no disk space left."),
        ServerFault::DiskFull { volumes } => {
            format!("{subject} {has} no space left on volume{} {}.", if volumes.len() == 1 { "" } else { "s" }, list(volumes))
        }
        ServerFault::DataForbidden => format!("{subject} can't write to the data directory: permission denied."),
        ServerFault::DataBroken => format!("{subject} can't load the snapshots and transaction logs on disk."),
        ServerFault::EpochOutdated => format!("{subject} can't load the data on disk: its epoch file is older than its last transaction."),
        ServerFault::EpochAhead => format!("{subject} can't follow the leader: the data on disk is from a later epoch."),
        ServerFault::HeapExhausted => format!("{subject} ran out of heap while loading the data."),
        ServerFault::IdMissing => format!("{subject} {has} no valid myid file."),
        ServerFault::IdUnlisted { id } => format!("{subject} can't start: ID {id} is not in the server list."),
        ServerFault::IdTaken => format!("{subject} {is} refused by another server that has the same ID."),
        ServerFault::IdAddressMismatch { address: Some(address) } => {
            format!("{subject} can't listen on {address}: in the server list, that ID belongs to another server.")
        }
        ServerFault::IdAddressMismatch { address: None } => format!(
            "{subject} can't listen: in the server list, {} to other servers.",
            if is_plural { "their IDs belong" } else { "the ID belongs" }
        ),
        ServerFault::CannotListen { address } => {
            format!("{subject} can't listen on {}.", address.as_deref().unwrap_or("the election port"))
        }
        ServerFault::TransactionTooLarge { bytes } => {
            format!("{subject} can't read a transaction of {} bytes: it exceeds jute.maxbuffer.", thousands((*bytes).into()))
        }
        ServerFault::ConfigInvalid => format!("{subject} can't start: the configuration is invalid."),
        ServerFault::AdminPortTaken => format!("{subject} can't start: the AdminServer's port is in use."),
        ServerFault::CertificateExpired => format!("{subject} can't connect to the other members: a certificate has expired."),
        ServerFault::HostsUnknown { hosts } => format!("{subject} can't resolve {}.", list(hosts)),
        ServerFault::AddressOutdated { myid, host, address } => {
            format!("{subject} can't reach member {myid}: {host} resolves to {address}, which is no longer its address.")
        }
    }
}

pub const fn advice(fault: &ServerFault) -> &'static str {
    match fault {
        ServerFault::DiskFull { .. } => {
            "expand the volume, delete any heap dumps on it, or replace the member while the others have a quorum."
        }
        ServerFault::DataForbidden => "set the pod's fsGroup or runAsUser to the owner of the volume.",
        ServerFault::DataBroken | ServerFault::EpochOutdated => {
            "replace this member while the others have a quorum; the new one copies their data."
        }
        ServerFault::EpochAhead => "compare its data with the leader's before you delete anything: it may hold newer writes.",
        ServerFault::HeapExhausted => "raise the heap.",
        ServerFault::IdMissing => "write the member's ID to the myid file in dataDir.",
        ServerFault::IdUnlisted { .. } => {
            "correct the myid file, or add the ID to the server list; a volume of an earlier member may have brought it."
        }
        ServerFault::IdTaken => "give each server its own ID in its myid file.",
        ServerFault::IdAddressMismatch { .. } => "compare the myid files with the server list; two may be swapped.",
        ServerFault::CannotListen { .. } => "check that its name in the server list resolves to its pod, and that the port is free.",
        ServerFault::TransactionTooLarge { .. } => {
            "raise -Djute.maxbuffer above that size on all members. Keep the volumes: the data is intact."
        }
        ServerFault::ConfigInvalid => "read the reason in the pod's log and correct zoo.cfg.",
        ServerFault::AdminPortTaken => "set another admin.serverPort.",
        ServerFault::CertificateExpired => "renew the certificate.",
        ServerFault::HostsUnknown { .. } => {
            "correct the names in the server list. If they are right, set publishNotReadyAddresses on the headless Service."
        }
        ServerFault::AddressOutdated { .. } => "correct the DNS record or the host alias.",
    }
}
