//! Chinese messages about changes while no member serves.

use menagerie_model::actions::outage::OutageFact;

pub const fn guard(fact: OutageFact) -> &'static str {
    match fact {
        OutageFact::NoQuorum => "没有成员在服务。先由一个成员试用该变更。",
        OutageFact::Stopped => "集群已停止。将启动一个成员试用该变更。",
        OutageFact::Ended => "成员已恢复服务。",
        OutageFact::SettingsRolledBack => "还没有成员在最新的设置下加载过数据。",
    }
}

pub const fn guard_note(fact: OutageFact) -> &'static str {
    match fact {
        OutageFact::NoQuorum => "它加载完数据后，其余成员会一起重启。届时已在服务的成员需要稍后重启。",
        OutageFact::Stopped => "之后它会再次停止。若它无法加载数据，下次启动时会撤回可以安全撤回的部分。",
        OutageFact::Ended => "请中止此操作，再重新计划该变更或一次重启：它会逐个处理成员。",
        OutageFact::SettingsRolledBack => "会先恢复之前的设置。",
    }
}

pub fn step(pod: &str) -> String {
    format!("在 {pod} 上试用变更")
}

pub const STEP_NOTE: &str = "它必须加载数据并持续运行。否则不会触碰其他 Pod。";
pub const SETTINGS_NOTE: &str = "只有这个 Pod 会读取新设置。它加载完数据并持续运行后，才会为所有成员写入。";
