use menagerie_model::{
    MyId, Timestamp,
    ensemble::finding::{DownCause, Finding},
};

use super::{
    super::finding::{FindingMessages, FleetFindingMessages, end_date, quotable},
    count,
    explanation::EXPLANATION,
    list,
    owner::OWNER,
    release, remedy, replace, risk, server_fault, stop,
    time::TIME,
};
use crate::{number::thousands, punctuation::Punctuation};

pub const FINDINGS: FindingMessages = FindingMessages {
    title: "Findings",
    open: |n| match n {
        0 => "none open".into(),
        1 => "1 open".into(),
        n => format!("{n} open, worst first"),
    },
    none: "No problems found.",
    unknown: "Unknown while the members can't be reached.",
    expected: "Not all members serve, as is expected during this change.",
    fact,
    punctuation: Punctuation::ENGLISH,
    advice,
    advice_label: "Do:",
    repair_advice: "restore what the healthy members run; restarting them would spread the failed change.",
    upgrade_advice: |version| format!("upgrade to {version}."),
    add_version_advice: |version| format!("have an administrator add {version} to versions in Menagerie's configuration, then upgrade."),
    blocked_advice: |advice| format!("you can't make this change in Menagerie now, so first look at what blocks it. Then {advice}"),
    expand_advice: "expand the volume.",
    replace_diverged_advice: "don't restart anything, which could spread its data. Replace that member.",
    replace_advice: "replace the member; it gets an empty volume and copies the data of the others.",
    recover_advice: "recover the ensemble; the plan shows which copy of the data is the most recent. Keep all volumes until then.",
    explanation: EXPLANATION,
    remedy: remedy::label,
    command_note: remedy::command_note,
    firing_alerts: |n| format!("See {}", count(n, "firing alert", "firing alerts")),
    accepted: |n| format!("{n} accepted"),
    fleet: FleetFindingMessages {
        note: |n| format!("in {}", count(n, "ensemble", "ensembles")),
        count: |n| count(n, "ensemble", "ensembles"),
        kind,
        and_more: |n| format!("and {} more", thousands(n)),
        accept: "Accept",
        accept_detail: "Accepted findings are hidden until the end date. Health and alerts don't change.",
        ensembles: "Ensembles",
        reason: "Reason",
        days: "Days",
        accepted: "Accepted",
        accepted_note: "hidden until their end date",
        acceptance: |acceptance| {
            let until = end_date(acceptance);
            format!("until {until}, by {}: {}", acceptance.by, acceptance.reason)
        },
        reopen: "Reopen",
        none: "No open findings",
        none_detail: "No problems were found in the ensembles you can see.",
    },
};

/// Returns the title for a kind of finding.
fn kind(key: &str) -> &'static str {
    match key {
        "member_down" => "Member down",
        "member_not_serving" => "Member not serving",
        "member_stays_out" => "Member can't rejoin",
        "image_gone" => "Image can't be pulled",
        "object_missing" => "Missing Kubernetes object",
        "server_fault" => "Server fault",
        "members_isolated" => "Members can't reach each other",
        "data_lost" => "Data lost on most members",
        "separate_servers" => "Standalone servers instead of an ensemble",
        "member_slow" => "Member slow",
        "server_list_too_long" => "Server list doesn't match the replicas",
        "tls_only" => "TLS-only client port",
        "members_elsewhere" => "Members outside the namespace",
        "server_lists_differ" => "Different server lists",
        "foreign_server_list" => "Server list of another ensemble",
        "member_unreachable" => "Member unreachable",
        "member_lags" => "Member lags behind",
        "member_without_vote" => "Member without a vote",
        "no_leader" => "No leader",
        "leader_unreachable" => "Leader unreachable",
        "voters_scaled_away" => "Voters scaled away",
        "two_leaders" => "Two leaders",
        "data_differs" => "Members with different data",
        "single_member" => "Single member",
        "even_voters" => "Even number of voters",
        "mixed_versions" => "Mixed versions",
        "rollout" => "Rollout in progress",
        "restart_needed" => "Restart needed",
        "volume_deleted" => "Volume being deleted",
        "data_in_pods" => "Data in pods",
        "release_flawed" => "Release with known bugs",
        "release_unsupported" => "Unsupported release",
        "release_vulnerable" => "Release with known vulnerabilities",
        "heap_above_limit" => "Heap above the memory limit",
        "oom_killed" => "OOMKilled",
        "heap_fills" => "Heap too small for the data",
        "epoch_ends" => "Transaction IDs run out",
        "volume_fills" => "Volume fills up",
        "connections_near_limit" => "Connections near the limit",
        "certificate_ends" => "Certificate expires",
        "clock_differs" => "Clock differs",
        "acls_not_enforced" => "ACLs not enforced",
        "snapshots_open" => "Snapshot and restore open to all",
        "unprotected" => "Not protected against lost volumes",
        "service_shared" => "Service shared by two ensembles",
        "kubernetes_silent" => "Kubernetes API unreachable",
        "stopped" => "Stopped",
        "operator" => "Operator problem",
        _ => "Finding",
    }
}

fn fact(finding: &Finding, now: Timestamp) -> String {
    let since = |at: &Option<Timestamp>| at.map_or(String::new(), |at| format!(" since {}", (TIME.timestamp)(at, now)));
    let state_since =
        |state: &str, at: &Option<Timestamp>| format!("{} {state}{}", if at.is_some() { "has been" } else { "is" }, since(at));
    match finding {
        Finding::MemberDown { myid, pod, votes, since: at, cause } => {
            format!("{} {myid} {}: {}.", member_kind(*votes), state_since("down", at), down_cause(cause, pod))
        }
        Finding::MemberNotServing { myid, votes, since: at, .. } => {
            format!("{} {myid} {}.", member_kind(*votes), state_since("up but out of the quorum", at))
        }
        Finding::MemberCannotJoin { myid, votes, since: at, ready, .. } => {
            let kubernetes = if *ready { " Kubernetes still reports it Ready." } else { "" };
            format!("{} {myid} {} and keeps failing to rejoin.{kubernetes}", member_kind(*votes), state_since("out of the quorum", at))
        }
        Finding::ImagePullFailed { members, image, reason } => {
            let reason = reason.as_ref().map_or(String::new(), |reason| format!(" ({reason})"));
            format!("{}: image {image} can't be pulled{reason}.", members_down(members))
        }
        Finding::ObjectMissing { members, object } => format!("{}: {object} is missing in the namespace.", members_down(members)),
        Finding::Faulty { members, fault } => server_fault::fact(members, fault),
        Finding::MembersIsolated { members, since: at } => {
            format!("{} have found no leader{}.", member_list(members), since(at))
        }
        Finding::ServerListTooLong { myid, object } => {
            format!("Member {myid} is looking for other voters: its configuration lists more servers than {object} has replicas.")
        }
        Finding::TlsOnly { members } => {
            let verb = if members.len() == 1 { "accepts" } else { "accept" };
            format!(
                "{} {verb} only TLS on the client port. Polling over TLS fails, and the AdminServer does not respond.",
                member_list(members)
            )
        }
        Finding::ExternalMembers { members, hosts, in_sync } => {
            let hosts = if hosts.is_empty() { String::new() } else { format!(" ({})", list(hosts)) };
            let in_sync = if *in_sync { "the leader reports them in sync" } else { "their state is unknown" };
            format!(
                "{}{hosts} {} outside this namespace; {in_sync}.",
                member_list(members),
                if members.len() == 1 { "runs" } else { "run" }
            )
        }
        Finding::ListsDiffer { counts } => {
            let describe = |(count, members): &(u16, Vec<MyId>)| {
                format!("{} {} {count}", member_list(members).to_ascii_lowercase(), if members.len() == 1 { "counts" } else { "count" })
            };
            format!("Members disagree on the number of voters: {}.", list(&counts.iter().map(describe).collect::<Vec<_>>()))
        }
        Finding::ForeignServerList { ensemble } => format!("Its members use the server list of {ensemble}, which names none of them."),
        Finding::MemberUnreachable { myid, pod, since: at } => format!("Member {myid} ({pod}) {}.", state_since("unreachable", at)),
        Finding::MemberLags { myid, behind } => {
            format!("Member {myid} is {} behind the leader.", count(*behind, "transaction", "transactions"))
        }
        Finding::NotInVotingView { myid, pod } => format!("Member {myid} ({pod}) is running, but has no vote."),
        Finding::NoLeader => "There is no leader.".into(),
        Finding::LeaderUnreachable => "Members follow a leader that Menagerie can't reach: it runs elsewhere or does not respond.".into(),
        Finding::VotersScaledAway { voters, desired, object } => {
            format!("{} are configured, but {object} is scaled to {desired}.", count(*voters, "voter", "voters"))
        }
        Finding::TwoLeaders { members } => {
            format!("Members {} {} claim to be the leader.", list(members), if members.len() == 2 { "both" } else { "all" })
        }
        Finding::MemberDiverged { myid } => format!("The data of member {myid} differs from that of the majority."),
        Finding::DataDisputed { members } => replace::dispute(members),
        Finding::ZnodeCountDiffers { myid, znodes, leader_znodes } => {
            let member_count = count(*znodes, "znode", "znodes");
            let leader_count = thousands(*leader_znodes);
            format!("Member {myid} has {member_count}, the leader {leader_count}, at the same zxid: their data differs.")
        }
        Finding::DigestDiffers { myid, transactions } => {
            let times = count(*transactions, "transaction", "transactions");
            format!("The data of member {myid} differs from the leader's: ZooKeeper's digest did not match for {times}.")
        }
        Finding::SingleMember => "Single member: no redundancy.".into(),
        Finding::EvenVoters { voters } => format!("{voters} voters tolerate no more failures than {}.", voters.saturating_sub(1)),
        Finding::MixedVersions { versions } => format!("Members run different versions: {}.", versions.join(", ")),
        Finding::ReleaseFlawed { version, .. } => release::known_issue(version),
        Finding::ReleaseUnsupported { version, .. } => release::end_of_life(version),
        Finding::ReleaseVulnerable { version, .. } => release::vulnerable(version),
        Finding::HeapPressure { .. }
        | Finding::HeapAboveLimit { .. }
        | Finding::OomKilled { .. }
        | Finding::ZxidRollover { .. }
        | Finding::VolumeFills { .. }
        | Finding::ConnectionsNearLimit { .. }
        | Finding::CertificateExpiry { .. }
        | Finding::ClockDiffers { .. }
        | Finding::AclsSkipped { .. }
        | Finding::SnapshotsOpen { .. } => risk::fact(finding),
        Finding::Unprotected => {
            "Not protected against lost volumes yet: if most volumes were lost at once, a new, empty ensemble could take this one's place."
                .into()
        }
        Finding::RolloutRunning { updated, replicas } => {
            format!("Kubernetes rollout in progress: {updated} of {replicas} pods updated.")
        }
        Finding::RestartNeeded { waiting } => {
            let members = if *waiting == 1 { "member still runs" } else { "members still run" };
            format!("The pod template has changed; {waiting} {members} the old one.")
        }
        Finding::SettingsPending { waiting, since } => {
            let members = if *waiting == 1 { "member still uses" } else { "members still use" };
            format!("Settings changed at {}; {waiting} {members} the old ones.", (TIME.timestamp)(*since, now))
        }
        Finding::VolumeDeleted { myid, claim, .. } => {
            format!("Volume {claim} of member {myid} is being deleted: when its pod stops, the data is gone.")
        }
        Finding::DataInPods { members, .. } => match members.as_slice() {
            [one] => format!("The data of member {one} does not outlive its pod."),
            many => {
                format!("The data of members {} does not outlive their pods: it is lost when all stop at once.", list(many))
            }
        },
        Finding::ServiceShared { service, with } => {
            format!(
                "Service {service} also selects the pods of StatefulSet {with}: clients may reach either ensemble and see different data."
            )
        }
        Finding::Stopped { members, since: at, by } => stop::finding(*members, *at, by.as_deref(), now),
        Finding::Owner { problem, .. } => (OWNER.fact)(problem),
        Finding::KubernetesUnreachable { since: at } => {
            format!("Kubernetes API unreachable since {}. The data shown is from then.", (TIME.timestamp)(*at, now))
        }
    }
}

/// Formats member IDs: `Member 1`, `Members 1, 2 and 3`.
pub fn member_list(members: &[MyId]) -> String {
    format!("{} {}", if members.len() == 1 { "Member" } else { "Members" }, list(members))
}

fn members_down(members: &[MyId]) -> String {
    format!("{} {} down", member_list(members), if members.len() == 1 { "is" } else { "are" })
}

fn member_kind(votes: bool) -> &'static str {
    if votes { "Voter" } else { "Observer" }
}

/// Describes why a member is down, as a clause. Kubernetes' message is quoted verbatim, without its final full stop.
pub fn down_cause(cause: &DownCause, pod: &str) -> String {
    let with_message = |state: String, message: &Option<String>| match message.as_deref().and_then(quotable) {
        Some(message) => format!("{state}, “{message}”"),
        None => state,
    };
    match cause {
        DownCause::PodMissing => format!("pod {pod} is missing"),
        DownCause::PodPending { reason, message } => {
            with_message(format!("{pod} is Pending{}", reason.as_ref().map_or(String::new(), |r| format!(" ({r})"))), message)
        }
        DownCause::Crashing { reason, message, restarts } => {
            with_message(format!("{pod} keeps crashing ({reason}, {})", count(*restarts, "restart", "restarts")), message)
        }
        DownCause::Terminating => format!("{pod} is being deleted"),
        DownCause::ConnectionRefused => format!("{pod} is running, but its client port is closed"),
        DownCause::PodFailed { reason, message } => {
            with_message(format!("{pod} stopped{}", reason.as_ref().map_or(String::new(), |r| format!(" ({r})"))), message)
        }
    }
}

/// Returns advice that can be shown without its finding, because it names the affected object itself.
pub fn standalone_advice(cause: &Finding) -> String {
    match cause {
        Finding::ObjectMissing { object, .. } => format!("create {object}; the pods then start automatically."),
        Finding::ServerListTooLong { object, .. } => {
            format!("set the replicas of {object} back to the number of servers in its configuration.")
        }
        cause => advice(cause).into(),
    }
}

fn advice(finding: &Finding) -> &'static str {
    match finding {
        Finding::ImagePullFailed { .. } => "use an image that exists, or give the nodes access to its registry.",
        Finding::ObjectMissing { .. } => "create it; the pods then start automatically.",
        Finding::MembersIsolated { .. } => "read their logs.",
        Finding::ServerListTooLong { .. } => "set its replicas back to the number of servers in the configuration.",
        Finding::Faulty { fault, .. } => server_fault::advice(fault),
        Finding::ExternalMembers { .. } => "check them where they run.",
        Finding::ListsDiffer { .. } => "give every member the same server list, then restart those with the old one.",
        Finding::ForeignServerList { .. } => "correct the server list of these members.",
        Finding::TlsOnly { .. } => {
            "add a TLS credential with a client certificate and allow srvr, or open the AdminServer's port to Menagerie."
        }
        Finding::MemberDown { cause: DownCause::Crashing { .. }, .. } => "check the pod's log; don't restart other voters.",
        Finding::MemberDown { cause: DownCause::PodPending { .. }, .. } => "read the pod's events.",
        Finding::MemberDown { cause: DownCause::ConnectionRefused, .. } => "check the pod's log; don't restart other voters.",
        Finding::MemberDown { .. } => "keep its volume. If the pod doesn't come back, read the events of the StatefulSet.",
        Finding::MemberNotServing { .. } => "give it a minute to rejoin, then read its log.",
        Finding::MemberCannotJoin { .. } => "read its log and the leader's; don't restart other voters.",
        Finding::MemberUnreachable { .. } => "check whether its process hangs, then the network between Menagerie and the pod.",
        Finding::MemberLags { .. } => "compare its fsync time and latency with the others' on the timeline.",
        Finding::NotInVotingView { .. } => "scale to the target size.",
        Finding::LeaderUnreachable => "check the other voters where they run; don't change anything here.",
        Finding::VotersScaledAway { .. } => "set the replicas back to the configured number.",
        Finding::NoLeader => "start with the voters that are down. If most of them run, read their logs.",
        Finding::TwoLeaders { .. } => {
            "compare the server lists of these members, and don't restart any. A deposed leader steps down within syncLimit."
        }
        Finding::MemberDiverged { .. } => {
            "don't restart anything, which could spread its data. It needs an empty volume, once the others are proven to agree."
        }
        Finding::DataDisputed { .. } => {
            "don't restart anything. Menagerie compares the members; if this lasts, bring back those that are down, and add a credential that can read every znode."
        }
        Finding::ZnodeCountDiffers { .. } | Finding::DigestDiffers { .. } => {
            "don't restart anything. Replace the member only if all the others agree; otherwise escalate to a ZooKeeper expert."
        }
        Finding::SingleMember | Finding::EvenVoters { .. } => "scale to an odd number of voters, 3 or more.",
        Finding::MixedVersions { .. } => "finish the upgrade.",
        Finding::HeapPressure { .. }
        | Finding::HeapAboveLimit { .. }
        | Finding::OomKilled { .. }
        | Finding::ZxidRollover { .. }
        | Finding::VolumeFills { .. }
        | Finding::ConnectionsNearLimit { .. }
        | Finding::CertificateExpiry { .. }
        | Finding::ClockDiffers { .. }
        | Finding::AclsSkipped { .. }
        | Finding::SnapshotsOpen { .. } => risk::advice(finding),
        Finding::ReleaseFlawed { is_packaged: true, .. }
        | Finding::ReleaseUnsupported { is_packaged: true, .. }
        | Finding::ReleaseVulnerable { is_packaged: true, .. } => {
            "the OpenSaola package determines the release. Ask its maintainers for a newer one, or restore a backup into a new ensemble without OpenSaola."
        }
        Finding::ReleaseFlawed { .. } | Finding::ReleaseUnsupported { .. } | Finding::ReleaseVulnerable { .. } => {
            "upgrade to the release that the finding names."
        }
        Finding::Unprotected => {
            "check that Menagerie is allowed to patch ConfigMaps and StatefulSets in the namespace; it then adds the protection itself, without a restart."
        }
        Finding::RolloutRunning { .. } => {
            "let it finish. If no pod is replaced for minutes, read the StatefulSet's events and check its partition."
        }
        Finding::RestartNeeded { .. } | Finding::SettingsPending { .. } => {
            "restart the members one by one, while all others serve; it does not happen automatically."
        }
        Finding::VolumeDeleted { last: true, .. } => "don't restart the pod; add members that copy the data, or back it up.",
        Finding::VolumeDeleted { .. } => "restart this member while the others are healthy: it gets a new volume and copies the data.",
        Finding::DataInPods { last: true, .. } => "add members that copy the data, or back it up, before anything replaces the pod.",
        Finding::DataInPods { .. } => "mount volumes at dataDir and dataLogDir.",
        Finding::ServiceShared { .. } => "give each ensemble its own labels, and let the Service select only one.",
        Finding::KubernetesUnreachable { .. } => "check the cluster's API server.",
        Finding::Stopped { .. } => "start it when you need it again.",
        Finding::Owner { problem, .. } => (OWNER.advice)(problem),
    }
}
