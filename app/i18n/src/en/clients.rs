use super::{super::clients::ClientsWords, count, list};
use crate::number::thousands;

pub const CLIENTS: ClientsWords = ClientsWords {
    title: "Clients",
    caption: "Connected clients, most requests first",
    count: |clients, sessions| format!("{}, {}", count(clients, "client", "clients"), count(sessions, "session", "sessions")),
    silent: |members| {
        format!("{} didn't list its clients. Allow the AdminServer or the commands cons and dump (4lw.commands.whitelist).", list(members))
    },
    none: "No clients",
    none_why: "Nothing is connected to this ensemble right now.",
    columns: ["Client", "Workload", "Connections", "Data watches", "Requests", "Waiting", "Latency", "Ephemeral znodes"],
    of: |connections, most| match most {
        Some(most) if most > 0 => format!("{} of {}", thousands(connections), thousands(most.into())),
        _ => thousands(connections),
    },
    latency: |ms| if ms < 1.0 { "under 1 ms".into() } else { format!("{ms:.0} ms") },
    znodes: |n| count(n, "znode", "znodes"),
    client: "Client",
    pod: "Pod",
    workload: "Workload",
    via: |member| format!("connected to {member}"),
    on_node: |node| format!("on {node}"),
    lasts: |ms| format!("{} s timeout", ms / 1000),
    gone: "No client is connected with this session. The znode will be deleted when it expires.",
    vanish: |znodes, ms| format!("If this client stops, {} will be deleted after {} s.", count(znodes, "znode", "znodes"), ms / 1000),
};
