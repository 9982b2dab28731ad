use super::{
    super::clients::{ClientMessages, connection_limit},
    count, list,
};
use crate::number::thousands;

pub const CLIENTS: ClientMessages = ClientMessages {
    title: "Clients",
    caption: "Connected clients, most requests first",
    unlisted: |members| {
        format!("{} didn't list its clients. Allow the AdminServer or the commands cons and dump (4lw.commands.whitelist).", list(members))
    },
    filter: "Pod, address, session or znode",
    how_to_connect: "How to connect",
    no_pod: "No pod is known for this address",
    limit_note: "Each member limits the connections from one address (maxClientCnxns).",
    more_znodes: "Filter by path to find the others.",
    none: "No clients",
    none_detail: "Nothing is connected to this ensemble right now.",
    columns: ["Client", "Sessions", "Most on one member", "Data watches", "Requests", "Waiting", "Latency", "Ephemeral znodes"],
    connections: |connections, max| match connection_limit(max) {
        Some(max) => format!("{} of {}", thousands(connections), thousands(max.into())),
        None => thousands(connections),
    },
    latency: |ms| if ms < 1.0 { "under 1 ms".into() } else { format!("{ms:.0} ms") },
    znodes: |n| count(n, "znode", "znodes"),
    client: "Client",
    pod: "Pod",
    workload: "Workload",
    connected_to: |member| format!("connected to {member}"),
    on_node: |node| format!("on {node}"),
    session_timeout: |ms| format!("{} s timeout", ms / 1000),
    disconnected: "No client is connected with this session. The znode will be deleted when it expires.",
    expiry_note: |znodes, ms| format!("If this client stops, {} will be deleted after {} s.", count(znodes, "znode", "znodes"), ms / 1000),
};
