//! Messages about owners and stuck operators.

use menagerie_model::ensemble::operator_problem::{DriftedField, OperatorProblem, UnappliedChange};

use super::super::{COMMA, capitalise, with_note};
use crate::ensemble::owner::OwnerMessages;

pub const OWNER: OwnerMessages = OwnerMessages {
    fact,
    advice,
    chain: text!("Owned by", "归属链"),
    chain_note: text!("status as reported by each object", "每个对象对自身的说法；结论来自成员"),
    unknown: text!("not read by Menagerie", "Menagerie 不读取"),
    from_labels: text!("according to labels and annotations", "根据标签和注解判断"),
    not_applied: text!("latest change not applied yet", "最新的更改尚未生效"),
    deleting: text!("being deleted", "正在删除"),
    conditions: text!("Conditions", "状况"),
    package_limits: text!("Limits of the package", "软件包的限制"),
    package_limits_note: text!(
        "It has no parameter for observers, TLS, further users, session timeouts, or the log's \
         level, format and rotation. Only the platform's closed operator could offer these.",
        "软件包没有为 Observer、TLS、更多用户、会话超时以及日志的级别、格式和轮转提供参数。\
         只有平台的闭源 Operator 才能提供这些功能。"
    ),
    pod_kind: text!("Pods", "这些 Pod"),
    pods: |running, total| {
        message!("{running} of {total} running", "{total} 个中有 {running} 个在运行")
    },
};

fn fact(problem: &OperatorProblem) -> String {
    match problem {
        OperatorProblem::Refused { object, reason } => {
            message!("OpenSaola rejected {object}: “{reason}”", "平台拒绝了 {object}：“{reason}”")
        }
        OperatorProblem::NotObserved { object } => {
            message!(
                "No operator has applied the latest change to {object}.",
                "没有控制器处理 {object} 的最新更改。"
            )
        }
        OperatorProblem::NoStatefulSet { object } => {
            message!(
                "{object} has no StatefulSet, so there are no pods.",
                "{object} 没有 StatefulSet，因此没有 Pod。"
            )
        }
        OperatorProblem::SizeNotApplied { object, declared, replicas } => {
            message!(
                "{object} requests {declared} members, but its StatefulSet has {replicas}: the \
                 operator has not applied the change.",
                "{object} 声明了 {declared} 个成员，而其 StatefulSet 有 {replicas} 个：Operator \
                 没有执行。"
            )
        }
        OperatorProblem::NotReconciled {
            object,
            change: UnappliedChange::Members { declared, replicas },
        } => {
            message!(
                "The operator has not applied {object}: {declared} members requested, {replicas} \
                 in its StatefulSet.",
                "没有控制器处理 {object}：它声明了 {declared} 个成员，而其 StatefulSet 仍是 \
                 {replicas} 个。"
            )
        }
        OperatorProblem::NotReconciled {
            object,
            change: UnappliedChange::Image { declared, actual },
        } => {
            message!(
                "The operator has not applied {object}: image {declared} requested, {actual} in \
                 its StatefulSet.",
                "没有控制器处理 {object}：它声明了镜像 {declared}，而其 StatefulSet 仍是 {actual}。"
            )
        }
        OperatorProblem::NotReconciled {
            object,
            change: UnappliedChange::PodTemplate { fields },
        } => {
            let fields =
                fields.iter().map(|field| field.into_str()).collect::<Vec<_>>().join(COMMA);
            message!(
                "The operator has not applied {object}: its StatefulSet has a different pod \
                 template ({fields}).",
                "没有控制器处理 {object}：它声明的 Pod 与其 StatefulSet 创建的不同（{fields}）。"
            )
        }
        OperatorProblem::NotReconciled {
            object,
            change: UnappliedChange::Settings { config_map },
        } => {
            message!(
                "The operator has not applied {object}: its settings are not in ConfigMap \
                 {config_map}, which members read.",
                "没有控制器处理 {object}：它声明的设置不在成员读取的 ConfigMap {config_map} 中。"
            )
        }
        OperatorProblem::RecordMissing { object } => message!(
            "The operator has not written the size of {object} into ZooKeeper yet.",
            "Operator 尚未把 {object} 的规模写入 ZooKeeper。"
        ),
        OperatorProblem::RecordLost { object, declared, replicas } => message!(
            "{object} requests {declared} members, but its StatefulSet has {replicas}: the \
             operator's record in ZooKeeper may be lost, or the operator is not running.",
            "{object} 声明 {declared} 个成员，而其 StatefulSet 仍是 {replicas} 个：Operator 在 \
             ZooKeeper 中的记录可能已随 Pod 消失，或无人处理。"
        ),
        OperatorProblem::RecordConflict { object } => {
            message!(
                "All members are ready, but the operator has not written its record into \
                 ZooKeeper, so {object} can't be scaled or upgraded.",
                "所有成员都已就绪，但 Operator 没有把它的记录写入 ZooKeeper，{object} \
                 因此无法扩缩容或升级。"
            )
        }
        OperatorProblem::Upgrading { object, to: Some(to) } => {
            message!("{object} is being upgraded to {to}.", "{object} 正在升级到 {to}。")
        }
        OperatorProblem::Upgrading { object, to: None } => {
            message!("{object} is being upgraded.", "{object} 正在升级。")
        }
        OperatorProblem::UpgradeFailed { object, reason } => {
            message!(
                "The upgrade of {object} failed (“{reason}”), and its operator no longer applies \
                 changes.",
                "{object} 的升级失败（“{reason}”），其 Operator 不再处理任何更改。"
            )
        }
        OperatorProblem::Failing { object, reason } => {
            message!(
                "The operator reports an error for {object}: “{reason}”",
                "Operator 报告 {object} 出错：“{reason}”"
            )
        }
        OperatorProblem::DeletionHangs { object, finalizer } => {
            message!(
                "{object} is being deleted and waits for its finalizer {finalizer}.",
                "{object} 正在删除，等待其 finalizer {finalizer}。"
            )
        }
        OperatorProblem::RestartIgnored { object } => {
            message!(
                "A restart of {object} was requested by annotation, but no operator reacts to it.",
                "曾用注解请求重启 {object}，但没有控制器处理。"
            )
        }
        OperatorProblem::UpdateStuck { object, version } => {
            message!(
                "The update of {object} to package {version} can't be applied; all later changes \
                 are ignored.",
                "{object} 无法更新到软件包 {version}；之后的更改都被忽略。"
            )
        }
        OperatorProblem::VolumeSizeIgnored { declared, actual } => {
            message!(
                "Volumes of {declared} are requested but have {actual}: the operator never resizes \
                 volumes.",
                "声明的卷大小是 {declared}，实际是 {actual}：卷的大小不会改变。"
            )
        }
        OperatorProblem::DefaultPassword { object, grants_access: None } => {
            message!(
                "{object} uses the package's public default super-user password.",
                "{object} 的超级用户密码是软件包公开的默认值。"
            )
        }
        OperatorProblem::DefaultPassword { object, grants_access: Some(true) } => {
            message!(
                "Anyone can become super-user of {object}: the package's public default password \
                 works.",
                "任何人都能成为 {object} 的超级用户：登录尝试表明，软件包公开的默认密码有效。"
            )
        }
        OperatorProblem::DefaultPassword { object, grants_access: Some(false) } => {
            message!(
                "{object} sets the package's public default super-user password, but its members \
                 ignore it.",
                "{object} 声明了软件包公开的默认密码作为超级用户密码，但没有成员理会它：\
                 用它登录没有任何权限。"
            )
        }
        OperatorProblem::PackageGone { object, package } => message!(
            "Package {package} of {object} no longer exists: after the next restart of OpenSaola, \
             {object} can't be changed or deleted.",
            "{object} 的软件包 {package} 已不存在：OpenSaola 重启之后，{object} \
             既不能更改也不能删除。"
        ),
        OperatorProblem::RestartsAtEveryChange { object } => {
            message!(
                "Every change to {object} restarts all members, because triggerRollingRestart is \
                 set in its parameters.",
                "{object} 的任何更改都会重启全部成员：其参数中有 triggerRollingRestart。"
            )
        }
        OperatorProblem::Drifted { object, parent, fields } => {
            let fields =
                fields.iter().map(describe_drift).collect::<Vec<_>>().join(text!(", ", "；"));
            message!(
                "{object} differs from {parent} ({fields}); the next change reverts it.",
                "{object} 的值与 {parent} 声明的不同（{fields}）；下一次任何更改都会将其还原。"
            )
        }
        OperatorProblem::SettingsOverridden { object, keys } => {
            message!(
                "{object} sets {} in additionalConfig, but its operator overrides these values.",
                "{object} 用 additionalConfig 设置了 {}，而其 Operator 随后会写入自己的值。",
                keys.join(COMMA)
            )
        }
        OperatorProblem::BudgetIgnored { declared, actual } => {
            message!(
                "maxUnavailable is {declared}, but the disruption budget has {actual}: its \
                 operator never updates it.",
                "声明的不可用成员数是 {declared}，PodDisruptionBudget 仍是 {actual}：其 Operator \
                 从不修改它。"
            )
        }
        OperatorProblem::EphemeralData { object } => {
            message!(
                "The data of {object} is stored in its pods: if all stop at once, it is lost.",
                "{object} 的数据在 Pod 内：同时失去全部 Pod 就会丢失数据。"
            )
        }
        OperatorProblem::Paused { object } => {
            message!("Reconciliation of {object} is paused.", "已要求 Operator 不处理 {object}。")
        }
        OperatorProblem::Stopped { object } => {
            message!("{object} is stopped.", "已要求 {object} 不运行任何成员。")
        }
    }
}

fn describe_drift(f: &DriftedField) -> String {
    message!("{} {} instead of {}", "{} 是 {}，声明的是 {}", f.field, f.actual, f.declared)
}

const fn advice(problem: &OperatorProblem) -> Option<&'static str> {
    Some(match problem {
        OperatorProblem::Refused { .. } => {
            text!(
                "correct what OpenSaola reports, in the object or its package; running members are \
                 not affected.",
                "在对象或其软件包中更正 OpenSaola 报告的问题；正在运行的不受影响。"
            )
        }
        OperatorProblem::NotObserved { .. } => {
            text!("check that its operator is running.", "查看其 Operator 是否在运行。")
        }
        OperatorProblem::NoStatefulSet { .. } => {
            text!(
                "check that its operator is running, then its log: a rejected StatefulSet shows \
                 only there.",
                "先查看其 Operator 是否在运行，再看它的日志：被拒绝的 StatefulSet 只出现在那里。"
            )
        }
        OperatorProblem::NotReconciled { .. } => text!(
            "check that its operator is running and has permission there; it then catches up.",
            "查看其 Operator 是否在运行、是否有权限；恢复后它会自行赶上。"
        ),
        OperatorProblem::SizeNotApplied { .. } => text!(
            "restore the StatefulSet's replicas; scale again once the operator's record exists.",
            "写回 StatefulSet 的数量；等 Operator 的记录出现后再扩缩容。"
        ),
        OperatorProblem::RecordMissing { .. } => text!(
            "the operator writes it once all members are ready. If they are, read its log.",
            "所有成员就绪后 Operator 才会写入；若都已就绪，请查看它的日志。"
        ),
        OperatorProblem::RecordLost { .. } => {
            text!(
                "check that its operator is running. If it is, create the znode \
                 /zookeeper-operator and a child named after the object with the data \
                 CLUSTER_SIZE=n, where n is the StatefulSet's replicas.",
                "请查看其 Operator 是否在运行；若在运行，请创建 znode /zookeeper-operator \
                 及其下与对象同名的 znode，数据为 CLUSTER_SIZE=n，n 为 StatefulSet 的数量。"
            )
        }
        OperatorProblem::RecordConflict { .. } => {
            text!(
                "read the operator's log. If it says that /zookeeper-operator already exists, \
                 delete that znode with its children, then change any field of the object.",
                "查看 Operator 的日志。若其中说 /zookeeper-operator 已存在，请删除该 znode \
                 及其子节点，再修改该对象的任一字段。"
            )
        }
        OperatorProblem::UpgradeFailed { .. } => {
            text!(
                "restore the previous image, clear the upgrade from the object's status, and \
                 replace the pod that can't start.",
                "恢复之前的镜像，更正其状态，并替换无法启动的 Pod。"
            )
        }
        OperatorProblem::Failing { .. } => {
            text!("check the operator's log.", "查看 Operator 的日志。")
        }
        OperatorProblem::DeletionHangs { .. } => text!(
            "to keep its volumes, delete it in Menagerie, which removes the orphaned finalizer.",
            "如果要保留卷，请在这里删除它：这会移除无人负责的 finalizer。"
        ),
        OperatorProblem::RestartIgnored { .. } => text!(
            "restart it in Menagerie, and remove the annotations middleware.maintenance.*.",
            "从这里重启，并移除注解 middleware.maintenance.*。"
        ),
        OperatorProblem::UpdateStuck { .. } => {
            text!(
                "revert it on its package page, or publish and enable that package.",
                "请在其软件包页面撤回，或发布并启用该软件包。"
            )
        }
        OperatorProblem::VolumeSizeIgnored { .. } => {
            text!("set the actual volume size in the object.", "声明卷的实际大小。")
        }
        OperatorProblem::DefaultPassword { grants_access: Some(false), .. } => {
            text!(
                "do not rely on it: it protects nothing. Restrict access to the client port.",
                "不要依赖它：它不起任何保护作用。请限制对客户端端口的访问。"
            )
        }
        OperatorProblem::DefaultPassword { .. } => {
            text!("set a password of your own.", "设置自己的密码。")
        }
        OperatorProblem::PackageGone { .. } => {
            text!("publish the package again.", "重新发布该软件包。")
        }
        OperatorProblem::RestartsAtEveryChange { .. } => text!(
            "set spec.parameters.triggerRollingRestart to false; removing it is not enough.",
            "将 spec.parameters.triggerRollingRestart 写为 false：仅仅删掉它，OpenSaola 不会撤回。"
        ),
        OperatorProblem::Drifted { .. } => text!(
            "set the values you want to keep in the upper object, or revert the lower one.",
            "在上层声明要保留的值，或还原下层的对象。"
        ),
        OperatorProblem::SettingsOverridden { .. } => {
            text!(
                "remove these keys, and set them under Configure.",
                "去掉这些键，在设置页面上设置它们。"
            )
        }
        OperatorProblem::BudgetIgnored { .. } => {
            text!(
                "delete the PodDisruptionBudget; its operator recreates it.",
                "删除该 PodDisruptionBudget：其 Operator 会重新创建。"
            )
        }
        OperatorProblem::Paused { .. } | OperatorProblem::Stopped { .. } => {
            text!("resume it when you need it again.", "不再需要时请撤销。")
        }
        OperatorProblem::Upgrading { .. } | OperatorProblem::EphemeralData { .. } => return None,
    })
}

/// Returns the problem and its advice as two sentences.
pub fn fact_with_advice(problem: &OperatorProblem) -> String {
    with_note(fact(problem), advice(problem).map(capitalise))
}
