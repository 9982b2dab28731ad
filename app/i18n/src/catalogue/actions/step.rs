//! Messages about a plan's steps: what each does, and a note on it.

use menagerie_model::{
    MyId,
    actions::{pod_template::PodTemplateSource, settings::SettingsSource},
    plan::Step,
};

use super::{
    super::{count, list},
    adoption, data, expand_volumes, outage, repair, replace, restart, restore, security, sharing,
};
use crate::actions::plan::{is_stateful_set, sorted_ids};

pub(super) fn step(step: &Step) -> String {
    match step {
        Step::Recheck => message!("Re-run the checks", "开始前再检查一次"),
        Step::RestartMember { myid, pod, leads: false, .. } => {
            message!("Member {myid} · {pod}", "成员 {myid} · {pod}")
        }
        Step::RestartMember { myid, pod, leads: true, .. } => {
            message!("Member {myid} · {pod}, the leader", "成员 {myid} · {pod}，Leader")
        }
        Step::StartMember { myid, pod } => message!(
            "Start member {myid} · {pod}, without a vote",
            "启动成员 {myid} · {pod}，暂无投票权"
        ),
        Step::GiveVote { myid, others } if others.is_empty() => {
            message!("Member {myid} gets its vote", "成员 {myid} 获得投票权")
        }
        Step::GiveVote { myid, others } => {
            message!("Members {} get their votes", "成员 {} 获得投票权", ids(*myid, others))
        }
        Step::TakeVote { myid, leads: false, others } if others.is_empty() => {
            message!("Member {myid} loses its vote", "成员 {myid} 失去投票权")
        }
        Step::TakeVote { myid, leads: true, others } if others.is_empty() => {
            message!("Member {myid}, the leader, loses its vote", "成员 {myid}（Leader）失去投票权")
        }
        Step::TakeVote { myid, leads: false, others } => {
            message!("Members {} lose their votes", "成员 {} 失去投票权", ids(*myid, others))
        }
        Step::TakeVote { myid, leads: true, others } => {
            message!(
                "Members {} lose their votes, the leader among them",
                "成员 {}（包括 Leader）失去投票权",
                ids(*myid, others)
            )
        }
        Step::SetObservers { myids } => match myids.as_slice() {
            [] => message!("No member is an observer any more", "不再有 Observer"),
            [myid] => message!("Member {myid} is the only observer", "成员 {myid} 作为 Observer"),
            [myid, others @ ..] => message!(
                "Members {} are the observers",
                "成员 {} 作为 Observer",
                ids(*myid, others)
            ),
        },
        Step::StopMember { myid, pod } => {
            message!("Stop member {myid} · {pod}", "停止成员 {myid} · {pod}")
        }
        Step::GrowByOwner { members, .. } => {
            message!("Grow to {}", "扩容到 {}", count::members(*members))
        }
        Step::ShrinkByOwner { pod, members, .. } => {
            message!(
                "Shrink to {} · removes {pod}",
                "缩容到 {} · {pod} 离开",
                count::members(*members)
            )
        }
        Step::DeleteVolume { claim } => message!("Delete the volume {claim}", "删除卷 {claim}"),
        Step::DeleteObject { object, .. } => {
            message!("Delete {} {}", "删除 {} {}", object.kind, object.name)
        }
        Step::SaveTenants { .. } => message!("Save each tenant", "保存每个租户"),
        Step::Data(step) => data::step(step),
        Step::RemoveFinalizer { finalizer, .. } => {
            message!("Remove the finalizer {finalizer}", "移除 finalizer {finalizer}")
        }
        Step::DeleteAuxiliary { secret: false } => {
            message!(
                "Delete its ConfigMap, Services and PodDisruptionBudget",
                "删除其 ConfigMap、Service 和 PodDisruptionBudget"
            )
        }
        Step::DeleteAuxiliary { secret: true } => message!(
            "Delete its ConfigMap, Services, PodDisruptionBudget and Secret",
            "删除其 ConfigMap、Service、PodDisruptionBudget 和 Secret"
        ),
        Step::WriteObjects { count: n } => message!("Write {}", "写入 {}", count::objects(*n)),
        Step::AwaitServing { voters: 1 } => message!("Wait until it is healthy", "等待它开始服务"),
        Step::AwaitServing { voters } => {
            message!(
                "Wait until {} are up with one leader",
                "等待 {}在一个 Leader 下服务",
                count::voters(*voters)
            )
        }
        Step::WriteSettings { object } => {
            message!("Write the settings to {}", "把配置写入 {}", object.title())
        }
        Step::WritePodTemplate { object } => {
            message!("Write the pod template to {}", "把 Pod 模板写入 {}", object.title())
        }
        Step::AwaitPods { .. } => {
            message!("Wait until every pod has the new values", "等待每个 Pod 都有新值")
        }
        Step::StopAll { members: 1, .. } => message!("Stop the only member", "停止唯一的成员"),
        Step::StopAll { members, .. } => {
            message!("Stop all {}", "停止全部 {}", count::members(*members))
        }
        Step::StartAll { members, .. } => message!("Start {}", "启动 {}", count::members(*members)),
        Step::Watch { seconds } => message!("Watch for {seconds} s", "观察 {seconds} 秒"),
        Step::WriteImage { image, .. } => message!("Write the image {image}", "写入镜像 {image}"),
        Step::AwaitRollout { version, .. } => {
            message!("Wait until every member runs {version}", "等待每个成员运行 {version}")
        }
        Step::RestoreImage { image, .. } => {
            message!("Set the image to {image}", "将镜像设为 {image}")
        }
        Step::ClearUpgrade { object, .. } => {
            message!(
                "Clear the failed upgrade in the status of {object}",
                "清除 {object} 状态中失败的升级"
            )
        }
        Step::RestoreTemplate { revision, .. } => {
            message!("Restore the pod template {revision}", "恢复 Pod 模板 {revision}")
        }
        Step::RestoreSettings { changes, .. } => {
            let keys: Vec<String> =
                changes.iter().map(|change| change.key.key().to_owned()).collect();
            message!("Restore {}", "恢复 {}", list(&keys))
        }
        Step::ReplacePods { pods } => match pods.as_slice() {
            [one] => message!("Replace the pod {}", "替换 Pod {}", one.pod),
            many => message!(
                "Replace {}",
                "替换 {}",
                count!(many.len() as u64, ["pod", "pods"], ["个 Pod"])
            ),
        },
        Step::SaveMemberData { myid, pod } => replace::save_step(*myid, pod),
        Step::ReplaceMember { lost } => replace::step(lost),
        Step::ExpandClaims { claims, storage } => {
            message!(
                "Expand {} to {storage}",
                "将 {}扩容到 {storage}",
                count::volumes(claims.len() as u64)
            )
        }
        Step::TryChange { pod, .. }
        | Step::TrySettings { pod, .. }
        | Step::TryWhileStopped { pod, .. } => outage::step(pod),
        Step::RecoverMembers { pods } => expand_volumes::recover_step(pods),
        Step::RecreateStatefulSet { storage, .. } => {
            message!(
                "Recreate the StatefulSet, so that new members get {storage}",
                "重建 StatefulSet，使新成员获得 {storage}"
            )
        }
        Step::Adoption(step) => adoption::step(step).into(),
        Step::Security(step) => security::step(step),
        Step::Restore(step) => restore::step(step).into(),
        Step::AwaitSettings { .. } => {
            message!("Wait until you have deployed the settings", "等待你部署配置")
        }
        Step::AwaitDeployment { version, .. } => {
            message!(
                "Wait until you have deployed the image tag {version}",
                "等待你部署镜像标签 {version}"
            )
        }
        Step::TriggerRestart { trigger, .. } => restart::step(trigger),
        Step::AwaitRestart { pods, .. } => {
            message!(
                "Wait until {} restarted",
                "等待{}重启完毕",
                count!(pods.len() as u64, ["member has", "members have"], ["个成员"])
            )
        }
    }
}

pub(super) fn step_note(step: &Step) -> String {
    match step {
        Step::Recheck => {
            message!("Nothing is changed if one of them fails.", "再次执行相同的检查。")
        }
        Step::RestartMember { leads: false, .. } => message!(
            "Deletes its pod; the next step waits until it is back and synced.",
            "删除它的 Pod；等它恢复服务并同步后才进行下一步。"
        ),
        Step::RestartMember { leads: true, .. } => message!(
            "Causes one election: clients are disconnected until there is a leader again.",
            "预计有一次选举：写入暂停，直到重新选出 Leader。"
        ),
        Step::StartMember { .. } => message!(
            "Increases spec.replicas by one. The member copies the data and has no vote yet.",
            "spec.replicas 加一。它复制数据，还没有投票权。"
        ),
        Step::GiveVote { .. } => {
            message!(
                "One reconfig, once the leader reports them synced.",
                "Leader 认为它们都已同步后，执行一次 reconfig。"
            )
        }
        Step::TakeVote { leads: false, .. } => {
            message!(
                "One reconfig. Votes go before pods.",
                "执行一次 reconfig。先去掉投票权，再去掉 Pod。"
            )
        }
        Step::TakeVote { leads: true, .. } => {
            message!(
                "One reconfig. Another member leads first.",
                "执行一次 reconfig。先由另一个成员担任 Leader。"
            )
        }
        Step::SetObservers { .. } => message!(
            "One reconfig. Their clients reconnect and keep their sessions.",
            "执行一次 reconfig。这些成员的客户端会重连，会话保持。"
        ),
        Step::StopMember { .. } => {
            message!("Decreases spec.replicas by one.", "spec.replicas 减一。")
        }
        Step::GrowByOwner { object, .. } => message!(
            "Set in {object}; its operator starts the member and adds its vote.",
            "写入 {object}；其 Operator 启动成员并给予投票权。"
        ),
        Step::ShrinkByOwner { object, .. } => {
            message!(
                "Set in {object}; the member gives up its vote before it stops.",
                "写入 {object}；成员先放弃投票权，再停止。"
            )
        }
        Step::DeleteVolume { .. } => message!(
            "No member uses it. Its data is deleted.",
            "没有成员使用它。其上的数据也会消失。"
        ),
        Step::DeleteObject { .. } => message!(
            "Deletes this exact object (by UID) and waits for its pods to go. Open changes of \
             znodes end when the operation starts.",
            "按计划时的 uid 删除；等到该对象和所有 Pod 都消失。未完成的 znode 变更会在操作开始时终止。"
        ),
        Step::SaveTenants { locks_out, .. } => sharing::step_note(*locks_out).into(),
        Step::Data(step) => data::step_note(step),
        Step::RemoveFinalizer { .. } => message!(
            "Its operator no longer handles this finalizer, so the deletion would never finish.",
            "Operator 在卷将随之删除时设置了它，改为保留后不再理会：删除会一直等待。"
        ),
        Step::DeleteAuxiliary { secret: false } => {
            message!(
                "Only objects created by Menagerie. The super-user's Secret is kept with the data.",
                "仅限 Menagerie 创建的对象。超级用户的 Secret 随数据保留。"
            )
        }
        Step::DeleteAuxiliary { secret: true } => {
            message!("Only objects created by Menagerie.", "仅限 Menagerie 创建的对象。")
        }
        Step::WriteObjects { .. } => {
            message!("Server-side apply, without force.", "通过 server-side apply，不强制覆盖。")
        }
        Step::AwaitServing { .. } => {
            message!(
                "Polls the members; Ready in Kubernetes is not enough.",
                "Kubernetes 的就绪还不够：会直接询问成员。"
            )
        }
        Step::WriteSettings { object } if object.source == SettingsSource::ConfigMap => {
            message!(
                "Writes only the changed lines of zoo.cfg, unless it was changed in the meantime.",
                "只改 zoo.cfg 中变化的行，且仅当它仍是所见的版本。"
            )
        }
        Step::WriteSettings { object } => message!(
            "Waits until the operator has written them to ConfigMap {}.",
            "等到其 Operator 把它们写入 ConfigMap {}。",
            object.config_map
        ),
        Step::WritePodTemplate { object } if object.source == PodTemplateSource::StatefulSet => {
            message!(
                "Writes only the changed fields. The next steps restart the members.",
                "只改变化的字段，且仅当它们仍如所见。Kubernetes 不会自行重启任何成员：\
                 由后面的步骤重启。"
            )
        }
        Step::WritePodTemplate { .. } => {
            message!("Writes only the changed fields.", "只改变化的字段，且仅当它们仍如所见。")
        }
        Step::AwaitPods { .. } => message!(
            "Pods are replaced one at a time, highest number first, regardless of the leader.",
            "一次替换一个 Pod，从编号最大的开始，不考虑谁是 Leader。Menagerie 读取每个新 Pod，\
             并询问成员。"
        ),
        Step::StopAll { object, .. } if is_stateful_set(object) => {
            message!(
                "Sets spec.replicas to 0 and remembers the number. Waits until every pod has \
                 stopped, and checks that every volume is kept.",
                "spec.replicas 变为 0，并记下原来的数量以便启动。Kubernetes 同时结束所有 Pod，\
                 从编号最大的开始。等到所有 Pod 消失，并确认每个卷仍在。"
            )
        }
        Step::StopAll { object, .. } => {
            message!(
                "Sets clusterOperation.stopped in {object}; its operator stops all pods. Checks \
                 that every volume is kept.",
                "在 {object} 写入 clusterOperation.stopped；其 Operator 结束所有 Pod。其数量不变，\
                 每个卷也必须保留。"
            )
        }
        Step::StartAll { object, .. } if is_stateful_set(object) => {
            message!(
                "Restores spec.replicas. Each member finds the server list and its data on its \
                 volume.",
                "spec.replicas 恢复原来的数量。每个成员在自己的卷上找到投票成员列表和数据。"
            )
        }
        Step::StartAll { object, .. } => {
            message!(
                "Set in {object}; its operator starts the pods.",
                "写入 {object}；其 Operator 恢复 Pod。"
            )
        }
        Step::Watch { .. } => message!(
            "One leader and all voters synced throughout.",
            "一个 Leader，所有投票成员同步，并保持如此。"
        ),
        Step::WriteImage { object, .. } if is_stateful_set(object) => {
            message!(
                "The next steps restart the members.",
                "Kubernetes 不会自行重启任何成员：由后面的步骤重启。"
            )
        }
        Step::WriteImage { object, .. } => {
            message!("Sets the tag in {object}.", "把标签写入 {object}。")
        }
        Step::RestoreImage { .. }
        | Step::ClearUpgrade { .. }
        | Step::RestoreTemplate { .. }
        | Step::RestoreSettings { .. }
        | Step::ReplacePods { .. } => repair::step_note(step).into(),
        Step::SaveMemberData { .. } => replace::SAVE_NOTE.into(),
        Step::ReplaceMember { .. } => replace::STEP_NOTE.into(),
        Step::ExpandClaims { .. } => expand_volumes::EXPAND_NOTE.into(),
        Step::TryChange { .. } | Step::TryWhileStopped { .. } => outage::STEP_NOTE.into(),
        Step::TrySettings { .. } => outage::SETTINGS_NOTE.into(),
        Step::RecoverMembers { .. } => expand_volumes::RECOVER_NOTE.into(),
        Step::RecreateStatefulSet { .. } => expand_volumes::RECREATE_NOTE.into(),
        Step::Adoption(step) => adoption::step_note(step).into(),
        Step::Security(step) => security::step_note(step).into(),
        Step::Restore(step) => restore::step_note(step).into(),
        Step::AwaitSettings { .. } => {
            message!(
                "With Helm or through Git. The operation pauses if that takes long, or changes \
                 more than these settings.",
                "通过 Helm 或 Git 部署。如果耗时过长，或改动不止这些配置，操作会暂停。"
            )
        }
        Step::AwaitDeployment { .. } => {
            message!(
                "Through Helm or Git. The operation pauses if that takes long, or changes more \
                 than the tag.",
                "通过 Helm 或 Git 部署。如果耗时过长，或改动不止标签，操作会暂停。"
            )
        }
        Step::TriggerRestart { trigger, .. } => restart::step_note(trigger).into(),
        Step::AwaitRestart { .. } => restart::AWAIT_NOTE.into(),
        Step::AwaitRollout { .. } => message!(
            "Its operator replaces one pod at a time, highest number first, regardless of the \
             leader.",
            "其 Operator 一次替换一个 Pod，从编号最大的开始，不考虑谁是 Leader。Menagerie 观察 Pod \
             和成员。"
        ),
    }
}

fn ids(first: MyId, others: &[MyId]) -> String {
    list(&sorted_ids(first, others))
}
