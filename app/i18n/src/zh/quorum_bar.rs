use menagerie_model::{QuorumBar, VoterState};

use super::{
    super::quorum_bar::{Description, Needed, QuorumBarMessages, Spare, Survives, count_states},
    count,
};

pub const QUORUM_BAR: QuorumBarMessages = QuorumBarMessages {
    describe,
    needed: |bar| match Needed::choose(bar) {
        Needed::ByWeight => "按权重计算".into(),
        Needed::Majority => format!("需要 {}", bar.needed),
        Needed::Unmet { serving: n } => format!("需要 {}，在服务 {n}", bar.needed),
    },
    spare: |bar| match Spare::choose(bar) {
        Spare::Unknown => "余量未知".into(),
        Spare::Count(spare) => format!("余量 {spare}"),
        Spare::Reduced { spare, max_spare } => format!("余量 {spare}/{max_spare}"),
        Spare::NoQuorum => "没有余量".into(),
    },
    observers: |n| count(n, "个观察者"),
    survives: |bar| match Survives::choose(bar) {
        Survives::NoMembers => "没有成员".into(),
        Survives::Planned => "尚未创建".into(),
        Survives::Unknown => "未知".into(),
        Survives::Losses(n) => format!("可再失去 {n}"),
        Survives::NoQuorum => "失去法定人数".into(),
    },
};

fn describe(bar: &QuorumBar) -> String {
    let voters = count(bar.voters.len() as u64, "个投票成员");
    match Description::choose(bar) {
        Description::NoMembers => "没有成员".into(),
        Description::Unknown => format!("{voters}，全部无法联系"),
        Description::Stopped => format!("{voters}，已停止"),
        Description::ByState => describe_states(bar, voters),
    }
}

fn describe_states(bar: &QuorumBar, voters: String) -> String {
    let quorum = bar.quorum();
    let needed = if bar.by_weight.is_some() { "按权重计算".into() } else { format!("需要 {} 个", bar.needed) };
    let mut parts = vec![voters, format!("{} 个在服务", quorum.serving), needed];
    parts.extend(count_states(bar, STATE_LABELS).map(|(n, label)| format!("{n} 个{label}")));
    let margin = bar.fault_tolerance().map_or("失去法定人数".into(), |n| format!("可再失去 {n} 个"));
    let observers = bar.observers.len() as u64;
    let observers = if observers == 0 { String::new() } else { format!("；{}", count(observers, "个观察者")) };
    format!("{}；{margin}{observers}", parts.join("，"))
}

const STATE_LABELS: &[(VoterState, &str)] = &[
    (VoterState::Lagging, "落后"),
    (VoterState::Syncing, "正在追赶"),
    (VoterState::Electing, "正在选举"),
    (VoterState::Down, "宕机"),
    (VoterState::Unknown, "未知"),
    (VoterState::Stopped, "已停止"),
    (VoterState::Planned, "计划中"),
];
