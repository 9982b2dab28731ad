use menagerie_model::{Health, Maintenance, MemberState, ensemble::driver::DriverKind};

use crate::ensemble::health::HealthMessages;

pub const HEALTH: HealthMessages = HealthMessages {
    label: |health| match health {
        Health::NoQuorum => text!("No quorum", "失去法定人数"),
        Health::AtRisk => text!("At risk", "有风险"),
        Health::Degraded => text!("Degraded", "降级"),
        Health::Unknown => text!("Unknown", "未知"),
        Health::Healthy => text!("Healthy", "正常服务"),
        Health::Stopped => text!("Stopped", "已停止"),
    },
    maintenance: |maintenance| match maintenance {
        Maintenance::Creating => text!("Creating", "创建中"),
        Maintenance::Starting => text!("Starting", "启动中"),
        Maintenance::Stopping => text!("Stopping", "停止中"),
        Maintenance::Deleting => text!("Deleting", "删除中"),
        Maintenance::Restarting => text!("Restarting", "重启中"),
        Maintenance::Upgrading => text!("Upgrading", "升级中"),
        Maintenance::Scaling => text!("Scaling", "扩缩容中"),
        Maintenance::Repairing => text!("Repairing", "修复中"),
        Maintenance::Changing => text!("Changing", "变更中"),
    },
    advice: text!("Next:", "下一步："),
    avoid: text!("Avoid:", "不要："),
    member: |state| match state {
        MemberState::Leader => text!("Leader", "Leader"),
        MemberState::Follower => text!("Follower", "Follower"),
        MemberState::Observer => text!("Observer", "观察者"),
        MemberState::Standalone => text!("Standalone", "单机"),
        MemberState::ReadOnly => text!("Read-only", "只读"),
        MemberState::NotServing => text!("Not serving", "未服务"),
        MemberState::Starting => text!("Starting", "启动中"),
        MemberState::Down => text!("Down", "宕机"),
        MemberState::Unknown => text!("Unknown", "未知"),
        MemberState::Stopped => text!("Stopped", "已停止"),
    },
    lags: text!("Lags", "落后"),
    announce_lost: |name| message!("{name} lost its quorum.", "{name} 失去法定人数；写入停止。"),
    announce: |name, verdict| message!("{name}: {verdict}.", "{name}：{verdict}。"),
    driver: |kind| match kind {
        DriverKind::OpenSaola => text!("OpenSaola Middleware", "OpenSaola 的 Middleware"),
        DriverKind::Pravega => text!("pravega ZookeeperCluster", "pravega 的 ZookeeperCluster"),
        DriverKind::Stackable => {
            text!("Stackable ZookeeperCluster", "Stackable 的 ZookeeperCluster")
        }
        DriverKind::StatefulSet => text!("StatefulSet", "StatefulSet"),
        DriverKind::Address => text!("Outside Kubernetes", "Kubernetes 之外"),
        DriverKind::Tenant => text!("Tenant", "租户"),
        DriverKind::Foreign => text!("Other controller", "其他控制器"),
    },
};
