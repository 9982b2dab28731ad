//! Builds the Chinese verdict on an ensemble's health.

use menagerie_model::{
    EnsembleStatus, Health, Member, MemberState, MyId, Timestamp,
    ensemble::{driver::ScalingMethod, finding::Finding},
};

use super::{super::health::Verdict, count, finding, health::HEALTH, list, stop, time::TIME};

pub fn verdict(status: &EnsembleStatus, now: Timestamp) -> Verdict {
    Verdict { headline: headline(status, now), detail: detail(status), advice: advice(status), avoid: avoid(status) }
}

fn headline(status: &EnsembleStatus, now: Timestamp) -> String {
    if let Some(maintenance) = status.maintenance {
        return maintenance_headline(status.health, (HEALTH.maintenance)(maintenance));
    }
    let since = (TIME.timestamp)(status.since, now);
    match (status.health, status.fault_tolerance()) {
        (Health::NoQuorum, _) => no_quorum_headline(status, &since),
        (Health::Unknown, _) if status.findings.contains(&Finding::LeaderUnreachable) => "正常服务；Leader 不在此处可见".into(),
        (Health::Unknown, _) => format!("自 {since} 起状态未知；无法联系成员"),
        (Health::Stopped, _) => stopped_headline(status, now),
        (Health::Healthy, _) if status.quorum.voters == 1 => "单成员服务；按设计只有一个投票成员".into(),
        (_, Some(0) | None) if !status.critical_voters().is_empty() && status.weights.is_some() => {
            format!("仍在服务；失去{}就停止写入", one_of(&ids(&status.critical_voters())))
        }
        (_, Some(0) | None) => "仍在服务；再失去一个就停止写入".into(),
        (_, Some(n)) => format!("正常服务；还能再失去 {}", count(n, "个投票成员")),
    }
}

fn maintenance_headline(health: Health, activity: &str) -> String {
    match health {
        Health::NoQuorum => format!("{activity}；恢复服务前客户端需要等待"),
        Health::Unknown => format!("{activity}；尚无成员应答"),
        _ => format!("{activity}；期间仍可提供服务"),
    }
}

fn stopped_headline(status: &EnsembleStatus, now: Timestamp) -> String {
    let record = status.findings.iter().find_map(|finding| match finding {
        Finding::Stopped { since, by, .. } => Some((*since, by.as_deref())),
        _ => None,
    });
    let (since, by) = record.unwrap_or_default();
    stop::headline(since, by, now)
}

fn no_quorum_headline(status: &EnsembleStatus, since: &str) -> String {
    let inconsistency = status.findings.iter().find_map(|finding| match finding {
        Finding::TwoLeaders { members } => {
            let ids: Vec<String> = members.iter().map(|id| id.to_string()).collect();
            Some(format!("自 {since} 起有两个 Leader：成员 {}", list(&ids)))
        }
        Finding::DigestDiffers { myid, .. } => Some(format!("已冻结：成员 {myid} 的数据不一致")),
        Finding::ZnodeCountDiffers { myid, znodes, leader_znodes } => {
            let leader_count = super::super::number::thousands(*leader_znodes);
            Some(format!("已冻结：成员 {myid} 有 {}，Leader 有 {leader_count} 个", count(*znodes, "个 znode")))
        }
        _ => None,
    });
    inconsistency.unwrap_or_else(|| format!("失去法定人数；写入自 {since} 停止"))
}

fn detail(status: &EnsembleStatus) -> String {
    let quorum = status.quorum;
    match status.health {
        Health::Unknown if status.findings.contains(&Finding::LeaderUnreachable) => {
            "成员正在跟随一个 Leader，说明法定人数仍在；还能失去几个成员未知。".into()
        }
        Health::Unknown => "Pod 就绪不代表成员健康，因此状态显示为未知。".into(),
        Health::Stopped => "没有成员在运行。".into(),
        Health::Healthy if quorum.voters == 1 => "失去它就无法读写。".into(),
        _ if status.weights.is_some() => {
            format!("{}中有 {} 个在服务；法定人数按权重和分组计算。", count(quorum.voters, "个投票成员"), quorum.serving)
        }
        _ => format!("{}中有 {} 个在服务；需要 {} 个。", count(quorum.voters, "个投票成员"), quorum.serving, quorum.needed()),
    }
}

fn advice(status: &EnsembleStatus) -> String {
    let lost = member_ids(status, |m| m.votes() && !m.state.is_serving() && m.state != MemberState::Stopped);
    if let Some((voters, object)) = status.scaled_below_quorum() {
        return format!("把 {object} 的副本数改回 {voters}。");
    }
    if let Some(cause) = status.findings.iter().find(|finding| finding.is_root_cause()) {
        return finding::standalone_advice(cause);
    }
    if status.maintenance.is_some() {
        return "等待；它会自行完成。".into();
    }
    match status.health {
        Health::Stopped => "启动它，或保持现状；数据不会丢失。".into(),
        Health::Unknown => "等待成员应答，或检查 Menagerie 与 Pod 之间的网络。".into(),
        Health::NoQuorum if lost.is_empty() => "等待；选举通常在两秒内结束。".into(),
        Health::NoQuorum => format!("恢复{}，并让它们各自使用原来的卷。", one_of(&lost)),
        _ if !lost.is_empty() => format!("恢复{}。", one_of(&lost)),
        Health::Healthy if status.quorum.voters == 1 && status.scaling == ScalingMethod::Menagerie => {
            "扩容到 3 个，才能承受一次故障。".into()
        }
        Health::Healthy if !status.findings.is_empty() => "查看“问题”。".into(),
        Health::Healthy => "无需任何操作。".into(),
        _ if status.is_low_on_heap() => "在 Pod 模板中调大堆内存。".into(),
        _ => "等待所有成员追上。".into(),
    }
}

fn avoid(status: &EnsembleStatus) -> String {
    let serving = member_ids(status, |m| m.votes() && m.keeps_serving());
    match status.health {
        Health::NoQuorum if status.scaled_below_quorum().is_some() || status.findings.iter().any(Finding::is_root_cause) => {
            "删除卷。".into()
        }
        Health::NoQuorum => "删除卷、重启仍有应答的成员、扩缩容。".into(),
        Health::AtRisk => format!("停止或重启投票成员 {}。", list(&serving)),
        Health::Degraded if status.is_low_on_heap() => "调小堆内存，或写入大量数据。".into(),
        Health::Degraded => "重启或删除其他任何投票成员。".into(),
        Health::Unknown => "在状态未知时重启或扩缩容。".into(),
        Health::Healthy | Health::Stopped => String::new(),
    }
}

fn member_ids(status: &EnsembleStatus, predicate: impl Fn(&&Member) -> bool) -> Vec<String> {
    status.members.iter().filter(predicate).map(|m| m.myid.to_string()).collect()
}

fn ids(members: &[MyId]) -> Vec<String> {
    members.iter().map(ToString::to_string).collect()
}

fn one_of(ids: &[String]) -> String {
    match ids {
        [one] => format!("投票成员 {one}"),
        many => format!("投票成员 {} 之一", many.join("、")),
    }
}
