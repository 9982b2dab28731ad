use menagerie_model::backups::mode::{BackupKinds, BackupMode, Coverage};
use menagerie_view::backups::protection::Protection;

use super::super::{SPACE, count};
use crate::{
    Explained,
    backups::protection::Questions,
    backups::{format_period, protection::ProtectionMessages},
};

pub const PROTECTION: ProtectionMessages = ProtectionMessages {
    mode: |mode| match mode {
        BackupMode::Scheduled => text!("Scheduled backups", "定期备份"),
        BackupMode::Continuous => text!("Backups and shipped logs", "备份并归档日志"),
    },
    coverage,
    questions: Questions {
        is_protected: text!("Is it protected?", "是否受到保护？"),
        restorable_times: text!("To which times can I go back?", "可以回到哪些时间？"),
        last_proof: text!("When was that last proven?", "最近一次验证是什么时候？"),
    },
    protection: |protection| match protection {
        Protection::Off => Explained {
            title: text!("No", "否"),
            detail: text!("No new backups are made.", "不会创建新的备份。"),
        },
        Protection::Waiting => Explained {
            title: text!("Not yet", "尚未"),
            detail: text!(
                "The first backup starts within a minute once Menagerie can connect.",
                "Menagerie 能够连接后，首次备份会在一分钟内开始。"
            ),
        },
        Protection::Failing => Explained {
            title: text!("At risk", "有风险"),
            detail: text!(
                "The last backup has failed. Its row says why.",
                "最近一次备份失败，原因见其所在行。"
            ),
        },
        Protection::Overdue => Explained {
            title: text!("At risk", "有风险"),
            detail: text!("A backup is overdue.", "有一次备份已逾期。"),
        },
        Protection::Incomplete => Explained {
            title: text!("Partly", "部分"),
            detail: text!(
                "The recent backups are incomplete or doubtful. Their rows say why.",
                "最近的备份不完整或存疑，原因见其所在行。"
            ),
        },
        Protection::WithoutLogs => Explained {
            title: text!("Partly", "部分"),
            detail: text!(
                "There is a recent backup, but no logs are shipped yet.",
                "已有近期备份，但尚未归档日志。"
            ),
        },
        Protection::Protected => Explained {
            title: text!("Yes", "是"),
            detail: text!(
                "A recent backup is whole, and was read back.",
                "近期备份完整，且已回读校验。"
            ),
        },
    },
    any_second: text!("Any second", "任意一秒"),
    only_backups: text!("To each backup", "每个备份的时间"),
    no_times: text!("None", "无"),
    backups: |backups, oldest, newest| {
        message!("{}: {}", "{}：{}", count::backups(backups), format_period(oldest, newest))
    },
    earlier_periods: |periods| {
        count!(periods, ["earlier period", "earlier periods"], ["个更早的时段"])
    },
    never_proven: Explained {
        title: text!("Never", "从未"),
        detail: text!("Only a restore proves that a backup works.", "只有恢复才能证明备份可用。"),
    },
    proven: text!("A restore gave the same data as its backup.", "恢复得到的数据与备份一致。"),
    how_to_prove: text!("Restore into an empty ensemble", "恢复到空集群"),
    needs_admin: text!(
        "Changing and restoring backups takes the admin role on this ensemble.",
        "更改和恢复备份需要此集群的管理员角色。"
    ),
    set_up_storage: text!("Set up storage", "设置存储"),
    grant_files: text!("Grant menagerie-files", "授予 menagerie-files"),
    mode_title: text!("What to back up", "备份方式"),
    mode_hint: |mode| match mode {
        None => text!(
            "Only what the configuration file and policies turn on. Stored backups stay.",
            "仅保留配置文件和策略开启的内容。已有备份会保留。"
        ),
        Some(BackupMode::Scheduled) => {
            text!("You can go back to the time of each backup.", "可以回到每个备份的时间。")
        }
        Some(BackupMode::Continuous) => {
            text!(
                "You can go back to any second, and see who changed a znode.",
                "可以回到任意一秒，并查看谁修改了 znode。"
            )
        }
    },
    inherited: text!("Default", "默认"),
    turn_on: text!("Turn on backups", "开启备份"),
    save_mode: text!("Save", "保存"),
    by_policy: text!("Set it for a whole team", "为整个团队设置"),
    open_restore: text!("Restore…", "恢复…"),
    restore_path: text!("Restore from a backup…", "从备份恢复…"),
    time: text!("Go back to", "回到"),
    time_hint: text!(
        "A time in UTC, or a zxid. Menagerie takes the last moment up to then that it has. Leave \
         it empty for the latest; for one path, the latest that had it.",
        "UTC 时间或 zxid。Menagerie 会选用不晚于该时间的最后一个可恢复时刻。留空表示最新；\
         只恢复一个路径时，表示该路径最后存在的时刻。"
    ),
    what: text!("What to restore", "恢复内容"),
    everything: text!("Everything", "全部数据"),
    one_path: text!("One path, with all below it", "一个路径及其下的全部内容"),
    target_hint: text!(
        "This ensemble, or an empty one that you administer. Nothing changes before you confirm \
         the preview.",
        "此集群，或由你管理的空集群。确认预览之前不会有任何变更。"
    ),
    preview: text!("Preview", "预览"),
    other_source: text!(
        "Restore another ensemble's backup into this one",
        "将其他集群的备份恢复到此集群"
    ),
};

fn coverage(coverage: &Coverage) -> String {
    if !coverage.has_storage {
        return message!(
            "Menagerie has no folder or bucket for these backups.",
            "Menagerie 没有用于存放这些备份的目录或存储桶。"
        );
    }
    let mut sentences = Vec::new();
    if let Some(kinds) = describe_kinds(coverage.configured) {
        sentences
            .push(message!("The configuration file turns on {kinds}.", "配置文件开启了{kinds}。"));
    }
    if let Some((scope, mode)) = &coverage.policy {
        sentences.push(message!(
            "The policy of {scope} turns on {}.",
            "{scope} 的策略开启了{}。",
            describe_mode(*mode)
        ));
    }
    if let Some(mode) = coverage.own {
        sentences.push(message!(
            "An administrator has turned on {}.",
            "管理员开启了{}。",
            describe_mode(mode)
        ));
    }
    if coverage.is_fixed {
        sentences.push(message!(
            "backup.allow_modes leaves this ensemble out.",
            "backup.allow_modes 未包含此集群。"
        ));
    }
    if sentences.is_empty() {
        return message!("Backups are off for this ensemble.", "此集群未开启备份。");
    }
    if coverage.requested().is_some() && !coverage.configured.exact {
        sentences.push(describe_choice(coverage));
    }
    sentences.join(SPACE)
}

const fn describe_kinds(kinds: BackupKinds) -> Option<&'static str> {
    Some(match (kinds.portable, kinds.exact, kinds.logs) {
        (false, false, _) => return None,
        (true, false, _) => text!("portable backups", "可移植备份"),
        (false, true, false) => text!("exact backups", "精确备份"),
        (false, true, true) => text!("exact backups and shipped logs", "精确备份和日志归档"),
        (true, true, false) => text!("portable and exact backups", "可移植备份和精确备份"),
        (true, true, true) => text!(
            "portable backups, exact backups and shipped logs",
            "可移植备份、精确备份和日志归档"
        ),
    })
}

const fn describe_mode(mode: BackupMode) -> &'static str {
    match mode {
        BackupMode::Scheduled => text!("scheduled backups", "定期备份"),
        BackupMode::Continuous => text!("backups and shipped logs", "备份和日志归档"),
    }
}

fn describe_choice(coverage: &Coverage) -> String {
    let obstacle = match coverage.may_read_files {
        Some(true) => {
            return message!(
                "Menagerie makes exact backups, because it may read the members' files.",
                "Menagerie 有权读取成员的文件，因此创建精确备份。"
            );
        }
        _ if coverage.lacks_pods => text!(
            "this ensemble has no pods whose files it could read",
            "此集群没有可供它读取文件的 Pod"
        ),
        Some(false) => text!(
            "it lacks the role menagerie-files in this namespace",
            "它在此命名空间中没有角色 menagerie-files"
        ),
        None => text!(
            "it doesn't know yet whether it may read the members' files",
            "它尚不清楚自己是否有权读取成员的文件"
        ),
    };
    if coverage.wants_logs() {
        message!(
            "Menagerie makes portable backups and ships no logs, because {obstacle}.",
            "Menagerie 创建可移植备份，且不归档日志，因为{obstacle}。"
        )
    } else {
        message!(
            "Menagerie makes portable backups, because {obstacle}.",
            "Menagerie 创建可移植备份，因为{obstacle}。"
        )
    }
}
