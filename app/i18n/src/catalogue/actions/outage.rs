//! Messages about changes while no member serves.

use menagerie_model::actions::outage::OutageFact;

pub const fn guard(fact: OutageFact) -> &'static str {
    match fact {
        OutageFact::NoQuorum => text!(
            "No member serves. One tries the change first.",
            "没有成员在服务。先由一个成员试用该变更。"
        ),
        OutageFact::Stopped => {
            text!(
                "The ensemble is stopped. One member starts to try the change.",
                "集群已停止。将启动一个成员试用该变更。"
            )
        }
        OutageFact::Ended => text!("Members serve again.", "成员已恢复服务。"),
        OutageFact::SettingsRolledBack => {
            text!(
                "No member has loaded its data with the newest settings.",
                "还没有成员在最新的设置下加载过数据。"
            )
        }
    }
}

pub const fn guard_note(fact: OutageFact) -> &'static str {
    match fact {
        OutageFact::NoQuorum => text!(
            "Once it has loaded its data, the others restart together. Any that serve by then need \
             a restart later.",
            "它加载完数据后，其余成员会一起重启。届时已在服务的成员需要稍后重启。"
        ),
        OutageFact::Stopped => text!(
            "It stops again afterwards. If it can't load its data, the next start takes back what \
             it safely can.",
            "之后它会再次停止。若它无法加载数据，下次启动时会撤回可以安全撤回的部分。"
        ),
        OutageFact::Ended => text!(
            "Abort this operation, and plan the change or a restart again: it then goes through \
             the members one by one.",
            "请中止此操作，再重新计划该变更或一次重启：它会逐个处理成员。"
        ),
        OutageFact::SettingsRolledBack => {
            text!("The earlier settings are restored first.", "会先恢复之前的设置。")
        }
    }
}

pub fn step(pod: &str) -> String {
    message!("Try the change on {pod}", "在 {pod} 上试用变更")
}

pub const STEP_NOTE: &str = text!(
    "It must load its data and keep running. If it can't, no other pod is touched.",
    "它必须加载数据并持续运行。否则不会触碰其他 Pod。"
);
pub const SETTINGS_NOTE: &str = text!(
    "Only this pod reads the new settings. They are written for all once it has loaded its data \
     and keeps running.",
    "只有这个 Pod 会读取新设置。它加载完数据并持续运行后，才会为所有成员写入。"
);
