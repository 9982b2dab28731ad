use menagerie_model::{MyId, ensemble::log::KnownLine};

use super::{super::logs::LogMessages, server_fault};

pub const LOGS: LogMessages = LogMessages {
    title: "Logs",
    member: "Member",
    all_members: "All members",
    level: "Level",
    levels: ["All levels", "Info and above", "Warnings and errors", "Errors"],
    search: "Search the logs",
    probes: "Include health checks",
    submit: "Filter",
    follow: "Follow",
    download: "Download",
    order: "Newest first",
    listed: "Times of the listed entries",
    widen: "Search the whole log",
    older: "Older entries",
    newest: "Newest entries",
    previous: "before restart",
    stalled: "New entries can't be loaded. Retrying.",
    none: "No matching entries in this range",
    none_detail: "Kubernetes keeps only the recent logs of pods that still exist.",
    unreadable: |pod| format!("The log of {pod} can't be read."),
    last_lines: |pod| format!("Last lines of {pod}"),
    show: "Show log",
    explain,
};

fn explain(myid: MyId, line: &KnownLine) -> String {
    let explanation = match line {
        KnownLine::Fault(fault) => return format!("{} Do: {}", server_fault::fact(&[myid], fault), server_fault::advice(fault)),
        KnownLine::TooManyConnections => {
            "One address has reached maxClientCnxns. Look for a connection leak under Clients, or raise the limit."
        }
        KnownLine::SlowFsync => "The disk is slow, and writes wait for it. Give the transaction log a faster volume of its own.",
        KnownLine::PacketTooLarge => {
            "A packet exceeds jute.maxbuffer, or isn't in ZooKeeper's protocol. Check what the client sends, and its TLS setting."
        }
        KnownLine::SessionExpired => {
            "A client was silent beyond its timeout and lost its ephemeral znodes. Check it for crashes and long pauses."
        }
        KnownLine::PeerUnreachable => {
            "Another member can't be reached, which is normal while it starts. If this lasts, check its pod, DNS and network policies."
        }
        KnownLine::ClientAhead => {
            "A client has seen newer data than this member holds. If the ensemble was restored or recreated, restart the client."
        }
        KnownLine::MajorityLost => "The leader stepped down because too few followers answered. Read their logs at this time.",
    };
    explanation.into()
}
