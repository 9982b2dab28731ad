//! English warnings for healthy ensembles, such as heap pressure, zxid rollover and open admin endpoints.

use menagerie_model::ensemble::finding::{Finding, SkippedBy};

use crate::number::bytes;

/// Describes a risk in a full sentence. Returns an empty string for other findings.
pub fn fact(finding: &Finding) -> String {
    match finding {
        Finding::HeapPressure { data_mb, heap_mb } => {
            format!("Data uses about {data_mb} MiB of each member's {heap_mb} MiB heap, with the overhead per znode.")
        }
        Finding::HeapAboveLimit { heap_mb, limit_mb } => format!(
            "The heap may grow to {heap_mb} MiB in a container limited to {limit_mb} MiB, so the kernel will kill members as they fill it."
        ),
        Finding::OomKilled { pod, at } => format!("{pod} was OOMKilled at {}: it exceeded its memory limit.", at.format_utc()),
        Finding::ZxidRollover { percent } => format!(
            "{percent}% of this epoch's transaction IDs are used. At 100% the leader steps down, and clients are disconnected during the election."
        ),
        Finding::VolumeFills { pod, free_mb, per_day_mb, days } => {
            let time_left = super::count(*days, "day", "days");
            let growth = bytes(per_day_mb * 1_000_000);
            let free = bytes(free_mb * 1_000_000);
            format!("The volume of {pod} will be full within {time_left}: it grew by {growth} in the last day, and {free} are free.")
        }
        Finding::ConnectionsNearLimit { pod, connections, limit } => {
            format!("One address holds {connections} connections to {pod}, which refuses more than {limit} (maxClientCnxns).")
        }
        Finding::CertificateExpiry { pod, at } => format!("The TLS certificate of {pod} is valid only until {}.", at.format_utc()),
        Finding::ClockDiffers { pod, seconds } => {
            format!("The clock of {pod} is {} s {} Menagerie's.", seconds.abs(), if *seconds > 0 { "ahead of" } else { "behind" })
        }
        Finding::AclsSkipped { .. } => {
            "ACLs are not enforced (skipACL=yes): every client that reaches a member can read, change and delete all znodes.".into()
        }
        Finding::SnapshotsOpen { port } => format!(
            "The AdminServer (port {port}) accepts snapshot and restore: unless the ACL of / is closed, every client that reaches it can copy or replace all data."
        ),
        _ => String::new(),
    }
}

pub const fn advice(finding: &Finding) -> &'static str {
    match finding {
        Finding::HeapPressure { .. } => {
            "raise the heap to more than three times the data. All members hold the same data, so they run out of memory together."
        }
        Finding::HeapAboveLimit { .. } | Finding::OomKilled { .. } => "raise the memory limit, or lower the heap to three quarters of it.",
        Finding::ZxidRollover { .. } => "restart the leader off-peak; the election starts a new epoch.",
        Finding::VolumeFills { .. } => "expand the volume, or turn on autopurge to remove old snapshots and logs.",
        Finding::ConnectionsNearLimit { .. } => {
            "find the address under Clients; fix a client that leaks connections, or raise maxClientCnxns."
        }
        Finding::CertificateExpiry { .. } => "renew the certificate, then restart the members unless they reload it.",
        Finding::ClockDiffers { .. } => {
            "check time synchronization on both nodes; TTL znodes, certificates and the order of logs depend on it."
        }
        Finding::AclsSkipped { by: SkippedBy::Operator } => {
            "restrict access to the client port, for example with a NetworkPolicy; the operator always sets skipACL."
        }
        Finding::AclsSkipped { by: SkippedBy::Settings } => {
            "remove skipACL and restart the members, or restrict access to the client port."
        }
        Finding::SnapshotsOpen { .. } => {
            "set admin.snapshot.enabled=false and admin.restore.enabled=false and restart the members, or restrict access to the port."
        }
        _ => "",
    }
}
