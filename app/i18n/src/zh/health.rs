use menagerie_model::{Health, Maintenance, MemberState, ensemble::driver::DriverKind};

use super::super::health::HealthMessages;

pub const HEALTH: HealthMessages = HealthMessages {
    label: |health| match health {
        Health::NoQuorum => "无法定人数",
        Health::AtRisk => "有风险",
        Health::Degraded => "降级",
        Health::Unknown => "未知",
        Health::Healthy => "正常服务",
        Health::Stopped => "已停止",
    },
    maintenance: |maintenance| match maintenance {
        Maintenance::Creating => "创建中",
        Maintenance::Starting => "启动中",
        Maintenance::Stopping => "停止中",
        Maintenance::Deleting => "删除中",
        Maintenance::Restarting => "重启中",
        Maintenance::Upgrading => "升级中",
        Maintenance::Scaling => "扩缩容中",
        Maintenance::Repairing => "修复中",
        Maintenance::Changing => "变更中",
    },
    advice: "下一步：",
    avoid: "不要：",
    member: |state| match state {
        MemberState::Leader => "Leader",
        MemberState::Follower => "Follower",
        MemberState::Observer => "观察者",
        MemberState::Standalone => "单机",
        MemberState::ReadOnly => "只读",
        MemberState::NotServing => "未服务",
        MemberState::Starting => "启动中",
        MemberState::Down => "宕机",
        MemberState::Unknown => "未知",
        MemberState::Stopped => "已停止",
    },
    lags: "落后",
    announce_lost: |name| format!("{name} 失去法定人数；写入停止。"),
    announce: |name, verdict| format!("{name}：{verdict}。"),
    driver: |kind| match kind {
        DriverKind::OpenSaola => "OpenSaola 的 Middleware",
        DriverKind::Pravega => "pravega 的 ZookeeperCluster",
        DriverKind::Stackable => "Stackable 的 ZookeeperCluster",
        DriverKind::StatefulSet => "StatefulSet",
        DriverKind::Foreign => "其他控制器",
    },
};
