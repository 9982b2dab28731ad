use menagerie_model::{QuorumBar, VoterState};

use super::super::count;
use crate::ensemble::quorum_bar::{
    Description, Needed, QuorumBarMessages, Spare, Survives, count_states,
};

pub const QUORUM_BAR: QuorumBarMessages = QuorumBarMessages {
    describe,
    legend: [
        (VoterState::Leader, text!("leader", "Leader")),
        (VoterState::Follower, text!("follower", "Follower")),
        (VoterState::Lagging, text!("lags", "落后")),
        (VoterState::Syncing, text!("syncs", "同步中")),
        (VoterState::Electing, text!("elects", "选举中")),
        (VoterState::Down, text!("down", "宕机")),
        (VoterState::Unknown, text!("unknown", "未知")),
    ],
    observer: text!("observer", "观察者"),
    divider: text!("a quorum needs those to its left", "其左侧为法定人数所需的成员"),
    needed: |bar| match Needed::choose(bar) {
        Needed::ByWeight => message!("counted by weight", "按权重计算"),
        Needed::Majority => message!("{} needed", "需要 {}", bar.needed),
        Needed::Unmet { serving: n } => {
            message!("{} needed, {n} up", "需要 {}，在服务 {n}", bar.needed)
        }
    },
    spare: |bar| match Spare::choose(bar) {
        Spare::Unknown => message!("spare unknown", "余量未知"),
        Spare::Count(spare) => message!("{spare} spare", "余量 {spare}"),
        Spare::Reduced { spare, max_spare } => {
            message!("{spare} of {max_spare} spare", "余量 {spare}/{max_spare}")
        }
        Spare::NoQuorum => message!("none spare", "没有余量"),
    },
    observers: |n| count!(n, ["observer", "observers"], ["个观察者"]),
    survives: |bar| match Survives::choose(bar) {
        Survives::NoMembers => message!("no members", "没有成员"),
        Survives::Planned => message!("not there yet", "尚未创建"),
        Survives::Unknown => message!("unknown", "未知"),
        Survives::Losses(n) => message!("survives {n}", "可再失去 {n}"),
        Survives::NoQuorum => message!("no quorum", "失去法定人数"),
    },
};

fn describe(bar: &QuorumBar) -> String {
    let voters = count::voters(bar.voters.len() as u64);
    match Description::choose(bar) {
        Description::NoMembers => message!("no members", "没有成员"),
        Description::Unknown => message!("{voters}, state unknown", "{voters}，全部无法联系"),
        Description::Stopped => message!("{voters}, stopped", "{voters}，已停止"),
        Description::ByState => describe_states(bar, voters),
    }
}

fn describe_states(bar: &QuorumBar, voters: String) -> String {
    let quorum = bar.quorum();
    let needed = if bar.by_weight.is_some() {
        message!("counted by weight", "按权重计算")
    } else {
        message!("{} needed", "需要 {} 个", bar.needed)
    };
    let mut parts = vec![voters, message!("{} serving", "{} 个在服务", quorum.serving), needed];
    parts.extend(
        count_states(bar, STATE_LABELS).map(|(n, label)| message!("{n} {label}", "{n} 个{label}")),
    );
    let margin = bar.fault_tolerance().map_or(message!("no quorum", "失去法定人数"), |n| {
        message!("survives {n}", "可再失去 {n} 个")
    });
    let observers = bar.observers.len() as u64;
    let observers = if observers == 0 {
        String::new()
    } else {
        message!("; {}", "；{}", count!(observers, ["observer", "observers"], ["个观察者"]))
    };
    message!("{}; {margin}{observers}", "{}；{margin}{observers}", parts.join(text!(", ", "，")))
}

const STATE_LABELS: &[(VoterState, &str)] = &[
    (VoterState::Lagging, text!("behind", "落后")),
    (VoterState::Syncing, text!("catching up", "正在追赶")),
    (VoterState::Electing, text!("electing", "正在选举")),
    (VoterState::Down, text!("down", "宕机")),
    (VoterState::Unknown, text!("unknown", "未知")),
    (VoterState::Stopped, text!("stopped", "已停止")),
    (VoterState::Planned, text!("planned", "计划中")),
];
