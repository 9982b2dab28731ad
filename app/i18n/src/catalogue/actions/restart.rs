//! Messages about restart methods, and about restarts that the ensemble's owner performs.

use menagerie_model::{
    actions::restart::{RestartFact, RestartTrigger, TriggerBlocker},
    ensemble::driver::{DriverKind, RolloutBlocker},
};

use super::super::{COMMA, list_with, time::TIME};
use crate::actions::restart::RestartMessages;

pub const RESTART: RestartMessages = RestartMessages {
    method: text!("Restart method", "由谁重启成员"),
    method_note: text!("Menagerie's own is the safest", "Menagerie 的方式最安全"),
    server: text!("Menagerie, leader last", "Menagerie，Leader 最后"),
    server_hint: text!(
        "One pod at a time, each only when all voters are synced. At most one election. Can be \
         paused.",
        "一次一个 Pod，所有投票成员同步后才进行下一个。最多一次选举。可以暂停。"
    ),
    owner,
    owner_hint,
    annotation: text!("Pod annotation", "Pod 的注解"),
    annotation_hint: text!(
        "Set in the Middleware's parameters. Kubernetes replaces the pods, highest number first.",
        "写入 Middleware 的参数；Kubernetes 替换 Pod，从编号最大的开始。"
    ),
    unavailable,
};

pub const AWAIT_NOTE: &str = text!(
    "Checks that every pod is new, all members are up and one leads. Operator status is ignored.",
    "依据 Pod 和成员的应答：每个 Pod 都已更换，全部在服务，并有一个 Leader。不看 Operator 的说法。"
);

const fn owner(driver: DriverKind) -> &'static str {
    match driver {
        DriverKind::Pravega => text!("The pravega operator", "pravega 的 Operator"),
        DriverKind::OpenSaola => text!("OpenSaola's restart action", "OpenSaola 的重启动作"),
        DriverKind::Stackable
        | DriverKind::StatefulSet
        | DriverKind::Foreign
        | DriverKind::Address
        | DriverKind::Tenant => {
            text!("Kubernetes rollout", "Kubernetes 的滚动发布")
        }
    }
}

const fn owner_hint(driver: DriverKind) -> &'static str {
    match driver {
        DriverKind::Pravega => text!(
            "Sets triggerRollingRestart. Highest number first, regardless of the leader; can't be \
             paused.",
            "写入 triggerRollingRestart。从编号最大的开始，不考虑谁是 Leader；不能暂停。"
        ),
        DriverKind::OpenSaola => {
            text!(
                "Supported only by HarmonyCloud's operator. If nothing happens within a minute, \
                 the step fails and cleans up.",
                "只有谐云自己的 Operator 会处理。一分钟内无人处理时，该步骤失败并清理。"
            )
        }
        DriverKind::Stackable
        | DriverKind::StatefulSet
        | DriverKind::Foreign
        | DriverKind::Address
        | DriverKind::Tenant => {
            text!(
                "Same as kubectl rollout restart. Highest number first, regardless of the leader; \
                 can't be paused.",
                "与 kubectl rollout restart 相同。从编号最大的开始，不考虑谁是 Leader；不能暂停。"
            )
        }
    }
}

fn unavailable(reason: &TriggerBlocker) -> String {
    match reason {
        TriggerBlocker::Unsupported => {
            message!("Not supported for this ensemble.", "运行此集群的一方没有这种方式。")
        }
        TriggerBlocker::NoStatefulSet => {
            message!(
                "There is no StatefulSet, so nothing would be restarted.",
                "没有 StatefulSet，因此不会重启任何东西。"
            )
        }
        TriggerBlocker::NoCluster => message!(
            "There is no ZookeeperCluster below the Middleware, so nothing would be restarted.",
            "Middleware 之下没有 ZookeeperCluster，因此不会重启任何东西。"
        ),
        TriggerBlocker::Name { name } => message!(
            "The name “{name}” is not safe: OpenSaola passes it to a shell.",
            "“{name}”不是可以传递的名称：OpenSaola 会把它交给 shell。"
        ),
        TriggerBlocker::Rollout(RolloutBlocker::OnDelete) => message!(
            "The StatefulSet's update strategy is OnDelete: nothing would happen.",
            "StatefulSet 的更新策略是 OnDelete：什么都不会发生。"
        ),
        TriggerBlocker::Rollout(RolloutBlocker::Partition { from }) => {
            message!(
                "The StatefulSet's update strategy has partition {from}: members below that number \
                 would not restart.",
                "StatefulSet 的更新策略有 partition {from}：编号更小的成员不会重启。"
            )
        }
        TriggerBlocker::Rollout(RolloutBlocker::Parallel { at_once }) => {
            message!(
                "The StatefulSet's update strategy has maxUnavailable {at_once}: several members \
                 would be down at once.",
                "StatefulSet 的更新策略有 maxUnavailable {at_once}：会同时有多个成员离开。"
            )
        }
        TriggerBlocker::Rollout(RolloutBlocker::NoReadinessProbe) => message!(
            "The StatefulSet has no readiness probe: Kubernetes would replace all pods within \
             seconds, and the ensemble would go down.",
            "StatefulSet 没有 readinessProbe：Kubernetes 会在几秒内替换所有 Pod，\
             期间没有成员提供服务。"
        ),
    }
}

pub fn step(trigger: &RestartTrigger) -> String {
    match trigger {
        RestartTrigger::Flag { .. } => {
            message!("Set the restart trigger in {}", "告知 {} 重启其成员", trigger.object())
        }
        RestartTrigger::Action { .. } => message!(
            "Request a restart of {} from OpenSaola",
            "请 OpenSaola 重启 {}",
            trigger.object()
        ),
        RestartTrigger::Parameter { .. } | RestartTrigger::Template { .. } => {
            message!("Annotate the pods of {}", "给 {} 的 Pod 写注解", trigger.object())
        }
    }
}

pub const fn step_note(trigger: &RestartTrigger) -> &'static str {
    match trigger {
        RestartTrigger::Flag { .. } => text!(
            "Sets spec.triggerRollingRestart. Reverted if nothing has changed after a minute.",
            "只写一次 spec.triggerRollingRestart。一分钟后没有变化则撤回。"
        ),
        RestartTrigger::Action { .. } => {
            text!(
                "Creates a MiddlewareAction. If no pod has changed after a minute, its annotations \
                 on the ZookeeperCluster are removed.",
                "只创建一次 MiddlewareAction。一分钟后没有 Pod 变化，则移除它留在 ZookeeperCluster \
                 上的注解。"
            )
        }
        RestartTrigger::Parameter { .. } => text!(
            "Reverted if nothing has changed after a minute.",
            "只写一次。一分钟后没有变化则撤回。"
        ),
        RestartTrigger::Template { .. } => text!(
            "Sets kubectl.kubernetes.io/restartedAt in the template, like kubectl rollout restart.",
            "在模板中写入 kubectl.kubernetes.io/restartedAt，与 kubectl rollout restart 相同。"
        ),
    }
}

/// Describes a restart trigger that no operator reacted to.
pub fn trigger_ignored(object: &str, after_s: u32, removed: &[String]) -> String {
    let time = (TIME.duration)(u64::from(after_s) * 1000);
    let cleanup = if removed.is_empty() {
        message!("No cleanup was needed.", "没有需要移除的内容。")
    } else {
        message!("Cleaned up: {}.", "已移除：{}。", removed.join(COMMA))
    };
    message!(
        "No operator reacted to the restart of {object} within {time}. {cleanup} Let Menagerie \
         restart it.",
        "无人处理 {object} 的重启：{time} 内没有 Pod 或修订版本变化。{cleanup}请让 Menagerie \
         重启它。"
    )
}

pub fn guard(fact: &RestartFact) -> String {
    match fact {
        RestartFact::WritesPause { seconds } => {
            message!(
                "All clients are disconnected for about {seconds} s.",
                "所有客户端将断开约 {seconds} 秒。"
            )
        }
        RestartFact::SingleMemberOutage => {
            message!(
                "With only one member, each restart disconnects all clients.",
                "只有一个成员时，每次重启都会断开所有客户端。"
            )
        }
        RestartFact::QuorumStops { pods } => {
            message!(
                "The ensemble stops while {} restarts.",
                "{} 重启期间，集群停止服务。",
                list_with(text!(" or ", " 或 "), pods)
            )
        }
        RestartFact::UpdateStrategy { strategy } => {
            message!(
                "The StatefulSet's update strategy is {strategy}.",
                "StatefulSet 的更新策略是 {strategy}。"
            )
        }
        RestartFact::NoTrigger { reason } => unavailable(reason),
        RestartFact::TriggerIgnored { object } => {
            message!(
                "It may have no effect: it only sets an annotation on {object}.",
                "可能无人处理：它只在 {object} 上做标记。"
            )
        }
        RestartFact::LeaderNotLast { elections } => {
            message!(
                "The leader may not restart last: up to {}.",
                "Leader 不是最后：最多 {}。",
                count!(*elections, ["election", "elections"], ["次选举"])
            )
        }
        RestartFact::CannotPause => {
            message!("It can't be paused once started.", "一旦开始就不能暂停。")
        }
    }
}

pub fn guard_note(fact: &RestartFact) -> String {
    match fact {
        RestartFact::WritesPause { .. } | RestartFact::SingleMemberOutage => {
            message!(
                "They reconnect and keep their sessions. Requests in progress fail, and some of \
                 their writes may have been applied.",
                "客户端会重新连接并保持会话。进行中的请求会失败，其中的写入可能已经执行。"
            )
        }
        RestartFact::QuorumStops { .. } => {
            message!(
                "Without it there is no quorum: reads and writes fail until it is back, and \
                 clients reconnect then.",
                "没有它就没有法定人数：在它恢复之前读写都会失败，之后客户端会重新连接。"
            )
        }
        RestartFact::UpdateStrategy { .. } => {
            message!(
                "No effect here: Menagerie restarts the pods one at a time.",
                "这里逐个删除 Pod，因此没有影响。"
            )
        }
        RestartFact::NoTrigger { .. } => {
            message!(
                "Let Menagerie restart the members instead.",
                "请让 Menagerie 重启成员：它一次删除一个 Pod。"
            )
        }
        RestartFact::TriggerIgnored { .. } => message!(
            "The public pravega operator ignores it. If no pod changes within a minute, the step \
             fails and the annotation is removed.",
            "pravega 的公开 Operator 不认识该标记。一分钟内没有 Pod 变化时，该步骤失败，\
             标记被移除。"
        ),
        RestartFact::LeaderNotLast { .. } => message!(
            "Highest number first; the next pod follows as soon as the last one is Ready, which \
             may be before it has rejoined the quorum.",
            "从编号最大的开始；Kubernetes 认为它就绪后立即轮到下一个，此时它可能尚未加入法定人数。"
        ),
        RestartFact::CannotPause => {
            message!(
                "It continues even if a voter is lost.",
                "运行此集群的一方会自行继续，即使期间失去一个投票成员。"
            )
        }
    }
}
