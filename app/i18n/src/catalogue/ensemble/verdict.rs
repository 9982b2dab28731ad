//! Builds the verdict on an ensemble's health.

use menagerie_model::{EnsembleKind, EnsembleStatus, Health, MyId, Timestamp};

use super::{
    super::{COMMA, actions::stop, count, list, time::TIME},
    advice,
    health::HEALTH,
};
use crate::{
    ensemble::{
        health::Verdict,
        verdict::{Advice, Avoid, Detail, Headline},
    },
    to_strings,
};

pub fn verdict(status: &EnsembleStatus, now: Timestamp) -> Verdict {
    if status.tenant.is_some() {
        return super::tenant::verdict(status);
    }
    Verdict {
        headline: headline(status, now),
        detail: detail(status),
        advice: advice(status, now),
        avoid: avoid(status),
    }
}

fn headline(status: &EnsembleStatus, now: Timestamp) -> String {
    let since = (TIME.timestamp)(status.since, now);
    let health = (HEALTH.label)(status.health);
    match Headline::choose(status) {
        Headline::Maintenance(maintenance) => {
            maintenance_headline(status.health, (HEALTH.maintenance)(maintenance))
        }
        Headline::DataVanished(at) => {
            message!(
                "Data has vanished, as seen at {}",
                "{} 发现数据消失",
                (TIME.timestamp)(at, now)
            )
        }
        Headline::RolloutLosesData => {
            message!("A rollout is about to lose the data", "滚动发布即将导致数据丢失")
        }
        Headline::TwoLeaders(members) => {
            message!(
                "Two leaders since {since}: members {}",
                "自 {since} 起有两个 Leader：成员 {}",
                list(members)
            )
        }
        Headline::NoQuorum => message!(
            "No quorum since {since}; clients can't read or write",
            "失去法定人数；写入自 {since} 停止"
        ),
        Headline::SeparateServers => {
            message!(
                "Separate servers since {since}; clients see different data",
                "自 {since} 起各服务器独立运行；客户端看到的数据不同"
            )
        }
        Headline::Unserved => message!(
            "{health}; no member serves a new client",
            "{health}；没有成员能为新客户端提供服务"
        ),
        Headline::ReadOnly => {
            message!(
                "No quorum since {since}; only read-only clients are served",
                "自 {since} 起失去法定人数；仅为只读客户端服务"
            )
        }
        Headline::Unknown if status.is_partly_visible() => {
            message!("Serves clients; its health is unknown", "正在服务客户端；健康状态未知")
        }
        Headline::LeaderUnreachable => {
            message!("Has a quorum; its leader can't be reached", "法定人数仍在；无法联系 Leader")
        }
        Headline::Unknown => message!(
            "Unknown since {since}; members unreachable",
            "自 {since} 起状态未知；无法联系成员"
        ),
        Headline::Stopped { since, by } => stop::headline(since, by, now),
        Headline::SingleMember => {
            message!("Healthy; single member, no redundancy", "单成员服务；按设计只有一个投票成员")
        }
        Headline::CriticalVoters(voters) => {
            message!("{health}; can't lose {}", "{health}；失去{}就停止写入", one_of(&voters))
        }
        Headline::NoSpareVoter => {
            message!("{health}; can't lose another voter", "{health}；再失去一个投票成员将停止服务")
        }
        Headline::SpareVoters(n) => {
            message!(
                "{health}; tolerates {}",
                "{health}；还能再失去 {}",
                count!(n, ["failure", "failures"], ["个投票成员"])
            )
        }
    }
}

fn maintenance_headline(health: Health, activity: &str) -> String {
    match health {
        Health::NoQuorum => message!(
            "{activity}; clients can't connect yet",
            "{activity}；恢复服务前客户端需要等待"
        ),
        Health::Unknown => {
            message!("{activity}; no member has responded yet", "{activity}；尚无成员应答")
        }
        _ => message!("{activity}; clients stay served", "{activity}；期间仍可提供服务"),
    }
}

fn detail(status: &EnsembleStatus) -> String {
    let quorum = status.quorum;
    match Detail::choose(status) {
        Detail::Split => message!(
            "A write reaches only the server that accepted it.",
            "写入只会到达接受它的那个服务器。"
        ),
        Detail::Unknown if is_by_address(status) && !status.is_partly_visible() => {
            message!("It may still serve its clients.", "它可能仍在服务客户端。")
        }
        Detail::Unknown if !is_by_address(status) => {
            message!(
                "Ready pods do not prove a quorum.",
                "Pod 就绪不代表成员健康，因此状态显示为未知。"
            )
        }
        Detail::LeaderUnreachable | Detail::Unknown => {
            message!(
                "How many more voters it can lose is unknown.",
                "成员正在跟随一个 Leader，说明法定人数仍在；还能失去几个成员未知。"
            )
        }
        Detail::Stopped => message!("No members are running.", "没有成员在运行。"),
        Detail::SingleMember => message!("Losing it stops reads and writes.", "失去它就无法读写。"),
        Detail::Weighted => {
            message!(
                "{} of {} up; quorum is counted by weights and groups.",
                "{1}中有 {0} 个在服务；法定人数按权重和分组计算。",
                quorum.serving,
                count::voters(quorum.voters)
            )
        }
        Detail::Majority => message!(
            "{} of {} up; {} needed.",
            "{1}中有 {0} 个在服务；需要 {2} 个。",
            quorum.serving,
            count::voters(quorum.voters),
            quorum.needed()
        ),
    }
}

fn advice(status: &EnsembleStatus, now: Timestamp) -> String {
    match Advice::choose(status, now) {
        Advice::ScaleBack { voters, object } => {
            message!("set {object} back to {voters}.", "把 {object} 的副本数改回 {voters}。")
        }
        Advice::FixRootCause(cause) => advice::standalone_advice(cause),
        Advice::AwaitMaintenance => message!("wait for it to finish.", "等待；它会自行完成。"),
        Advice::Start => {
            message!("start it when you need it.", "启动它，或保持现状；数据不会丢失。")
        }
        Advice::CheckNetwork => message!(
            "find out why the members don't respond: check their processes, and the network to \
             them.",
            "查明成员为何没有应答：检查其进程，以及通往 Pod 的网络。"
        ),
        Advice::AwaitElection => message!(
            "wait a few seconds for the election to finish.",
            "等待；选举通常在几秒内结束。"
        ),
        Advice::ReadLogs => {
            message!(
                "read the logs of the members; the election should have ended by now.",
                "查看成员的日志；选举本应已经结束。"
            )
        }
        Advice::RestoreQuorum(lost) => {
            message!(
                "bring back {}, with the same volume.",
                "恢复{}，并让它们各自使用原来的卷。",
                one_of(&lost)
            )
        }
        Advice::RestoreVoter(lost) => message!("bring {} back.", "恢复{}。", one_of(&lost)),
        Advice::AddRedundancy => {
            message!("scale to 3 for redundancy.", "扩容到 3 个，才能承受一次故障。")
        }
        Advice::ReadFindings => message!("read the findings.", "查看“问题”。"),
        Advice::Nothing => message!("no action needed.", "无需任何操作。"),
        Advice::RaiseHeap => {
            message!("raise the heap in the pod template.", "在 Pod 模板中调大堆内存。")
        }
        Advice::AwaitSync => {
            message!(
                "let the members catch up. If the lag doesn't shrink, read the findings.",
                "让成员追上；若延迟没有缩小，请查看“问题”。"
            )
        }
    }
}

fn avoid(status: &EnsembleStatus) -> Option<String> {
    Some(match Avoid::choose(status) {
        Avoid::DeletingVolumes => message!("deleting volumes.", "删除卷。"),
        Avoid::AnyDisruption => {
            message!(
                "deleting volumes, restarting members that are up, scaling.",
                "删除卷、重启仍有应答的成员、扩缩容。"
            )
        }
        Avoid::Restarting(serving) => {
            plural!(
                serving.len(),
                ["restarting voter {}.", "restarting voters {}."],
                ["停止或重启投票成员 {}。"],
                list(&serving)
            )
        }
        Avoid::HeapPressure => {
            message!("lowering the heap or adding a lot of data.", "调小堆内存，或写入大量数据。")
        }
        Avoid::LosingAnotherVoter => {
            message!("restarting or deleting any other voter.", "重启或删除其他任何投票成员。")
        }
        Avoid::ChangesWhileUnknown => message!(
            "restarting or scaling before the members respond.",
            "在状态未知时重启或扩缩容。"
        ),
        Avoid::Nothing => return None,
    })
}

fn one_of(ids: &[MyId]) -> String {
    match ids {
        [one] => message!("voter {one}", "投票成员 {one}"),
        many => message!("one of voters {}", "投票成员 {} 之一", to_strings(many).join(COMMA)),
    }
}

fn is_by_address(status: &EnsembleStatus) -> bool {
    match status.name.kind() {
        EnsembleKind::Kubernetes | EnsembleKind::Tenant => false,
        EnsembleKind::ByAddress => true,
    }
}
