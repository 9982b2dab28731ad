//! Messages about what stands behind a finding.

use menagerie_model::ensemble::explanation::{ClueSource, RuledOut};

use super::super::{list_with, time::TIME};
use crate::ensemble::explanation::ExplanationMessages;

pub const EXPLANATION: ExplanationMessages = ExplanationMessages {
    origin: |clue, now| {
        message!(
            "Member {}, {}, {}",
            "成员 {}，{}，{}",
            clue.myid,
            source(clue.source),
            (TIME.timestamp)(clue.at, now)
        )
    },
    hidden: |source| match source {
        ClueSource::Znode => text!("Your roles don't cover this path.", "你的角色不包含此路径。"),
        ClueSource::Client => text!(
            "Seeing this client needs the permission to read znodes.",
            "查看此客户端需要读取 znode 的权限。"
        ),
        _ => text!(
            "Reading this line needs the permission to read logs.",
            "查看这一行需要读取日志的权限。"
        ),
    },
    consequences: text!("As a result:", "后果："),
    unknown: text!("The cause is unknown.", "原因未知。"),
    ruled_out: |causes| {
        message!(
            "Ruled out: {}.",
            "已排除：{}。",
            list_with(text!(" and ", "、"), &causes.iter().copied().map(cause).collect::<Vec<_>>())
        )
    },
    unread: |source| match source {
        ClueSource::Log => text!("The logs haven't been read.", "尚未读取日志。"),
        _ => text!(
            "The files in the pods haven't been read; that needs pods/exec and a running \
             container.",
            "尚未读取 Pod 中的文件：这需要 pods/exec 权限和正在运行的容器。"
        ),
    },
    download: text!("Download diagnosis", "下载诊断文件"),
};

const fn source(source: ClueSource) -> &'static str {
    match source {
        ClueSource::Log => text!("log", "日志"),
        ClueSource::Event => text!("Kubernetes event", "Kubernetes 事件"),
        ClueSource::Pod => text!("pod status", "Pod 状态"),
        ClueSource::File => text!("file", "文件"),
        ClueSource::Poll => text!("poll", "轮询"),
        ClueSource::Znode => text!("znode", "znode"),
        ClueSource::Client => text!("client", "客户端"),
        ClueSource::Comparison => text!("comparison of the members' data", "成员数据比对"),
    }
}

const fn cause(cause: RuledOut) -> &'static str {
    match cause {
        RuledOut::Crash => text!("a crash", "崩溃"),
        RuledOut::KnownError => {
            text!("the errors that Menagerie recognizes in logs", "Menagerie 能识别的日志错误")
        }
        RuledOut::EmptyVolume => text!("an empty volume", "卷为空"),
        RuledOut::FullVolume => text!("a full volume", "卷已满"),
        RuledOut::ElectionPort => text!("a closed election port", "选举端口不通"),
    }
}
