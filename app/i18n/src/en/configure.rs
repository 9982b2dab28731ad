use menagerie_model::actions::settings::{SettingEffect, SettingError, SettingKey, SettingRisk, SettingUnit};
use menagerie_view::actions::settings::CurrentSetting;

use super::super::configure::ConfigureMessages;
use crate::number::thousands;

pub const CONFIGURE: ConfigureMessages = ConfigureMessages {
    title: "Configure",
    stored_in: |object| format!("Stored in {object}."),
    time: "Time",
    time_note: "initLimit and syncLimit count ticks",
    clients: "Connections",
    znodes: "Znodes",
    providers: "Metrics and authentication",
    disk: "Snapshots and transaction log",
    hint,
    when_to_apply: "When to apply",
    restart_now: "Restart the members",
    restart_now_hint: "One at a time, leader last. All members then use the new values.",
    save_only: "Save only",
    save_only_hint: "No restart now. Each member uses the new values after its next restart.",
    facts: "What happens",
    facts_note: "nothing is changed yet",
    empty_hint: "Leave a field empty for its default.",
    read_at_start: "Members read their settings when they start.",
    ignored: |n| match n {
        1 => "1 setting can't be changed: the operator ignores it.".into(),
        n => format!("{n} settings can't be changed: the operator ignores them."),
    },
    review: "Review",
    review_next: "Next: every changed line. Nothing is written until you confirm.",
    error,
};

fn hint(setting: &CurrentSetting) -> String {
    if setting.effect == SettingEffect::Ignored {
        return format!("{} Ignored by this ensemble's operator.", meaning(setting.key));
    }
    if matches!(setting.key, SettingKey::AuthProvider | SettingKey::MetricsProvider) {
        return format!("{} {}.", meaning(setting.key), unit(setting.key.setting().unit));
    }
    let default = setting.default.as_deref().map_or_else(|| "Must be set".to_owned(), |default| format!("Default {default}"));
    match setting.bounds {
        Some((min, max)) => {
            let min = thousands(u64::from(min));
            let max = thousands(u64::from(max));
            format!("{} {}, {min} to {max}. {default}.", meaning(setting.key), unit(setting.key.setting().unit))
        }
        None => format!("{} {}. {default}.", meaning(setting.key), unit(setting.key.setting().unit)),
    }
}

const fn meaning(key: SettingKey) -> &'static str {
    match key {
        SettingKey::TickTime => "Base time unit; by default, sessions last 2 to 20 ticks.",
        SettingKey::InitLimit => "Time for a follower to connect and sync.",
        SettingKey::SyncLimit => "How far a follower may fall behind before it is dropped.",
        SettingKey::MaxClientCnxns => "Per client address; 0 means no limit.",
        SettingKey::SnapCount => "Between two snapshots.",
        SettingKey::SnapRetainCount => "Kept when old ones are purged.",
        SettingKey::PurgeInterval => "Between two purges; 0 for never.",
        SettingKey::GlobalOutstandingLimit => "Queued before clients are throttled.",
        SettingKey::PreAllocSize => "Growth step of the log file.",
        SettingKey::CommitLogCount => "Kept in memory so that followers catch up quickly.",
        SettingKey::Whitelist => "Allowed on the client port.",
        SettingKey::SkipAcl => "yes disables ACL checks: every client can read and change everything.",
        SettingKey::ListenOnAllIps => "Members accept each other's connections on all addresses, not only the one in the server list.",
        SettingKey::MinSessionTimeout => "Shortest session timeout that a client gets; -1 means 2 ticks.",
        SettingKey::MaxSessionTimeout => "Longest session timeout that a client gets; -1 means 20 ticks.",
        SettingKey::EnforceQuota => "true rejects writes above a hard quota, from ZooKeeper 3.7 on.",
        SettingKey::ExtendedTypes => "true allows znodes with a time to live. It can't be turned off again.",
        SettingKey::MaxBuffer => "Largest request or znode. Java clients need the same value. It can't be lowered again.",
        SettingKey::AuthProvider => "An authentication provider from the image. For SASL users, choose Security under More.",
        SettingKey::MetricsProvider => {
            "prometheus serves metrics on port 7000, with a Service and, where that kind exists, a ServiceMonitor."
        }
    }
}

const fn unit(unit: SettingUnit) -> &'static str {
    match unit {
        SettingUnit::Milliseconds => "Milliseconds",
        SettingUnit::Ticks => "Ticks",
        SettingUnit::Connections => "Connections",
        SettingUnit::Transactions => "Transactions",
        SettingUnit::Snapshots => "Snapshots",
        SettingUnit::Hours => "Hours",
        SettingUnit::Requests => "Requests",
        SettingUnit::Bytes => "Bytes",
        SettingUnit::Kibibytes => "KiB",
        SettingUnit::Commands => "Four-letter commands, comma-separated",
        SettingUnit::YesOrNo => "yes or no",
        SettingUnit::TrueOrFalse => "true or false",
        SettingUnit::Class => "A Java class",
        SettingUnit::MetricsProvider => "prometheus or default",
    }
}

fn error(key: SettingKey, error: &SettingError) -> String {
    match error {
        SettingError::Required => format!("Members can't start without {}.", key.key()),
        SettingError::NotANumber { value } => format!("“{value}” is not a whole number."),
        SettingError::OutOfBounds { min, max } => {
            format!("Between {} and {}.", thousands(u64::from(*min)), thousands(u64::from(*max)))
        }
        SettingError::NotACommand { value } => format!("“{value}” is not a four-letter command."),
        SettingError::NotAClass { value } => format!("“{value}” is not the full name of a Java class."),
        SettingError::NotOneOf { choices } => format!("Use {}.", choices.join(" or ")),
        SettingError::MustKeep { commands } => format!("Keep {}: Menagerie and the probes need them.", commands.join(", ")),
        SettingError::Ignored => "This ensemble's operator ignores it.".into(),
        SettingError::Unsupported => "Menagerie can't change it for this kind of ensemble.".into(),
    }
}

pub fn risk(risk: &SettingRisk) -> String {
    match risk {
        SettingRisk::SessionTimeoutsCross { min_ms, max_ms } => {
            format!(
                "The shortest session timeout, {} ms, would exceed the longest, {} ms.",
                thousands((*min_ms).into()),
                thousands((*max_ms).into())
            )
        }
        SettingRisk::SessionsShortened { max_ms } => format!("Session timeouts are cut to {} ms.", thousands((*max_ms).into())),
        SettingRisk::TtlZnodesDeleted => {
            "Turning off extendedTypesEnabled deletes every znode with a time to live, and its children.".into()
        }
        SettingRisk::MaxBufferLowered => "Lowering jute.maxbuffer can keep members from starting.".into(),
        SettingRisk::StartScriptUnknown => "The start script sets jute.maxbuffer itself, or was rewritten.".into(),
        SettingRisk::NeedsAllMembers { key } => format!("The new {} is safe to use only once every member has restarted.", key.key()),
    }
}

pub const fn risk_note(risk: &SettingRisk) -> &'static str {
    match risk {
        SettingRisk::SessionTimeoutsCross { .. } => {
            "No member would start. Set both minSessionTimeout and maxSessionTimeout; unset, they are 2 and 20 ticks."
        }
        SettingRisk::SessionsShortened { .. } => "A client that is silent for longer loses its session and its ephemeral znodes.",
        SettingRisk::TtlZnodesDeleted => {
            "Leave it on. If you are sure that there are none, change it in the ConfigMap or the chart, and restart."
        }
        SettingRisk::MaxBufferLowered => {
            "Their files can hold a larger znode, even a deleted one. If you are sure that none does, change it in the ConfigMap or the chart, and restart."
        }
        SettingRisk::StartScriptUnknown => "Set -Djute.maxbuffer in start.sh of the ConfigMap.",
        SettingRisk::NeedsAllMembers { key: SettingKey::MaxBuffer } => {
            "Until then, write nothing larger than before: members with the old value drop out over it, which can cost the quorum."
        }
        SettingRisk::NeedsAllMembers { .. } => "Until then, create no znode with a time to live: a member with the old value can drop it.",
    }
}
