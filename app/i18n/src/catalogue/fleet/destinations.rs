use menagerie_model::actions::ActionKind;
use menagerie_view::fleet::search::{GlobalPage, Subpage};

use crate::fleet::destinations::DestinationMessages;

pub const DESTINATIONS: DestinationMessages = DestinationMessages {
    global: |page| match page {
        GlobalPage::Fleet => [text!("Fleet", "集群总览"), text!("ensembles home", "首页")],
        GlobalPage::Problems => [
            text!("Problems", "问题"),
            text!("findings alerts risks mutes silences", "告警 风险 静默"),
        ],
        GlobalPage::AlertRules => [text!("Alert rules", "告警规则"), text!("thresholds", "阈值")],
        GlobalPage::Receivers => {
            [text!("Alert receivers", "告警接收方"), text!("notifications chat webhooks", "通知")]
        }
        GlobalPage::WhatIf => {
            [text!("What if", "故障推演"), text!("drain nodes zones", "排空 节点 可用区")]
        }
        GlobalPage::Changes => [text!("Changes", "变更"), text!("waiting inbox", "待办")],
        GlobalPage::Requests => [text!("Requests", "申请"), text!("approve approvals", "审批")],
        GlobalPage::Operations => [text!("Operations", "操作"), ""],
        GlobalPage::Create => [text!("Create ensemble", "创建集群"), text!("new add", "新建")],
        GlobalPage::NewTenant => {
            [text!("Create tenant", "创建租户"), text!("new chroot shared path", "新建 共享")]
        }
        GlobalPage::Bulk => [text!("Bulk change", "批量变更"), text!("many", "")],
        GlobalPage::Settings => [
            text!("Settings", "设置"),
            text!("setup storage bucket versions images", "存储 版本 镜像"),
        ],
        GlobalPage::Teams => [text!("Teams", "团队"), text!("capacity", "容量")],
        GlobalPage::Onboarding => [text!("Onboard a team", "接入团队"), text!("new add", "新建")],
        GlobalPage::Policies => {
            [text!("Policies", "策略"), text!("policy ceilings windows freezes", "上限 维护窗口")]
        }
        GlobalPage::NewPolicy => [text!("Add a policy", "添加策略"), text!("new", "新建")],
        GlobalPage::Packages => [text!("Packages", "软件包"), text!("opensaola operators", "")],
        GlobalPage::Publish => [text!("Publish a package", "发布软件包"), text!("upload", "上传")],
        GlobalPage::NewOperator => {
            [text!("Create an operator", "创建 Operator"), text!("new add install", "安装")]
        }
        GlobalPage::Addresses => [
            text!("Ensembles by address", "按地址接入的集群"),
            text!("add external virtual machine vm connect string", "添加 外部 虚拟机 连接字符串"),
        ],
        GlobalPage::Clusters => {
            [text!("Kubernetes clusters", "Kubernetes 集群"), text!("add", "添加")]
        }
        GlobalPage::Objects => {
            [text!("Other objects", "其他对象"), text!("leftover volumes hidden", "遗留卷")]
        }
        GlobalPage::Views => [text!("Saved views", "已保存的视图"), text!("filters", "筛选")],
        GlobalPage::Audit => [text!("Audit", "审计"), text!("history", "历史")],
        GlobalPage::Users => [
            text!("People and roles", "人员与角色"),
            text!("access users accounts grant", "访问 账号 授权"),
        ],
        GlobalPage::Tokens => [text!("API tokens", "API 令牌"), text!("access", "")],
        GlobalPage::Oidc => {
            [text!("Company sign-in", "公司登录"), text!("oidc sso groups", "单点登录 用户组")]
        }
        GlobalPage::Credentials => {
            [text!("ZooKeeper credentials", "ZooKeeper 凭据"), text!("digest sasl tls", "证书")]
        }
        GlobalPage::OwnRoles => {
            [text!("Your roles", "你的角色"), text!("access permissions request", "权限")]
        }
        GlobalPage::Sessions => [
            text!("Your account", "你的账号"),
            text!("sessions change password email e-mail notifications", "会话 修改密码 邮件 通知"),
        ],
        GlobalPage::Help => {
            [text!("Help", "帮助"), text!("manual docs documentation runbooks", "手册 文档")]
        }
    },
    subpage: |page| match page {
        Subpage::Connect => [text!("Connect", "连接"), text!("address string", "地址")],
        Subpage::Znodes => {
            [text!("Znodes", "浏览 znode"), text!("browse tree explorer export", "导出")]
        }
        Subpage::History => [
            text!("Znode history", "znode 历史"),
            text!("undelete bring back who deleted", "找回 删除"),
        ],
        Subpage::Timeline => [
            text!("Timeline", "时间线"),
            text!("monitoring charts metrics history", "监控 图表 指标"),
        ],
        Subpage::Logs => [text!("Logs", "日志"), ""],
        Subpage::Alerts => [text!("Alerts", "告警"), text!("mute", "静默")],
        Subpage::Clients => [text!("Clients", "客户端"), text!("sessions connections", "会话")],
        Subpage::Writes => [text!("Writes", "写入"), text!("who wrote transactions", "事务")],
        Subpage::Backups => {
            [text!("Backups", "备份"), text!("restore snapshot schedule up", "恢复 快照")]
        }
        Subpage::Move => [
            text!("Move to another ensemble", "迁移到另一个集群"),
            text!("migrate migration", "搬迁"),
        ],
        Subpage::Sharing => [text!("Tenants", "租户"), text!("share sharing chroot", "共享")],
        Subpage::TenantSettings => [
            text!("Tenant settings", "租户设置"),
            text!("quota password rotate delete", "配额 密码 轮换 删除"),
        ],
        Subpage::Changes => [text!("Changes", "变更"), ""],
        Subpage::Operations => [text!("Operations", "操作"), ""],
        Subpage::Audit => [text!("Audit", "审计"), ""],
        Subpage::Settings => [
            text!("Settings", "设置"),
            text!("tls sasl zoo.cfg heap memory cpu volumes", "堆 内存 卷"),
        ],
        Subpage::Usage => [text!("Znode usage", "znode 用量"), text!("size largest", "大小")],
        Subpage::Find => [text!("Search znodes", "搜索 znode"), text!("find", "查找")],
        Subpage::Compare => [text!("Compare znodes", "比较 znode"), text!("diff", "差异")],
        Subpage::Import => [text!("Import znodes", "导入 znode"), text!("upload", "上传")],
        Subpage::Manifest => [text!("YAML", "YAML"), text!("manifests", "清单")],
        Subpage::StatusLinks => [text!("Status page", "状态页"), text!("share links", "分享 链接")],
        Subpage::Package => [text!("Change package", "更换软件包"), text!("update", "更新")],
    },
    action: |action| match action {
        ActionKind::Security => text!("tls sasl ssl certificates passwords", "证书 密码 认证"),
        ActionKind::Configure => text!("zoo.cfg", "参数"),
        ActionKind::PodTemplate => text!("heap memory cpu resources affinity", "堆 内存 资源"),
        ActionKind::ExpandVolumes => text!("disk storage", "磁盘 存储"),
        ActionKind::Upgrade => text!("version downgrade", "版本 降级"),
        action => action.into_str(),
    },
};
