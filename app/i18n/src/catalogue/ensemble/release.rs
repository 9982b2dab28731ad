//! Messages about known issues in ZooKeeper releases.

use menagerie_model::ensemble::release::{KnownIssue, ReleaseFlaw, vulnerabilities};

use super::super::COMMA;

/// Describes a release's known issue in one sentence.
pub fn known_issue(version: &str) -> String {
    let Some(issue) = KnownIssue::for_version(version) else {
        return message!(
            "ZooKeeper {version} has a known issue.",
            "ZooKeeper {version} 存在已知问题。"
        );
    };
    let reference = issue.reference;
    let fixed = issue.fixed_in;
    match issue.flaw {
        ReleaseFlaw::LosesWrites => message!(
            "ZooKeeper {version} can lose writes when members restart ({reference}); {fixed} does \
             not.",
            "ZooKeeper {version} 在成员重启时可能丢失写入（{reference}）；{fixed} 没有此问题。"
        ),
        ReleaseFlaw::MayNotStart => {
            message!(
                "A member of ZooKeeper {version} may fail to load its data after a restart \
                 ({reference}); {fixed} does not.",
                "ZooKeeper {version} 的成员重启后可能无法加载自己的数据（{reference}）；{fixed} \
                 没有此问题。"
            )
        }
        ReleaseFlaw::EndOfLife => end_of_life(version),
    }
}

/// Describes a release's known issue in one sentence.
pub fn end_of_life(version: &str) -> String {
    KnownIssue::end_of_life(version).map_or_else(String::new, |issue| {
        let KnownIssue { reference: since, fixed_in: fixed, .. } = issue;
        message!(
            "ZooKeeper {version} is out of support: no fixes since {since}. {fixed} is supported.",
            "ZooKeeper {version} 已停止维护：自 {since} 起不再修复问题。{fixed} 仍受支持。"
        )
    })
}

/// Names the vulnerabilities of a release; empty if none is known.
pub fn vulnerable(version: &str) -> String {
    vulnerabilities(version).map_or_else(String::new, |(ids, fixed)| {
        message!(
            "ZooKeeper {version} has known vulnerabilities, including {}. {fixed} fixes them.",
            "ZooKeeper {version} 存在已知漏洞，包括 {}。{fixed} 已修复。",
            ids.join(COMMA)
        )
    })
}
