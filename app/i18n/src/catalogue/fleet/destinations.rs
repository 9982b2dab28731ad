use menagerie_model::actions::ActionKind;
use menagerie_view::fleet::search::{GlobalPage, Subpage};

use crate::fleet::destinations::{DestinationMessages, Names};

pub const DESTINATIONS: DestinationMessages = DestinationMessages {
    global: |page| match page {
        GlobalPage::Fleet => Names {
            title: text!("Fleet", "集群总览"),
            keywords: text!("ensembles home", "首页"),
        },
        GlobalPage::Problems => Names {
            title: text!("Problems", "问题"),
            keywords: text!("findings alerts risks mutes silences", "告警 风险 静默"),
        },
        GlobalPage::AlertRules => Names {
            title: text!("Alert rules", "告警规则"),
            keywords: text!("thresholds", "阈值"),
        },
        GlobalPage::Receivers => Names {
            title: text!("Alert receivers", "告警接收方"),
            keywords: text!("notifications chat webhooks", "通知"),
        },
        GlobalPage::WhatIf => Names {
            title: text!("What if", "故障推演"),
            keywords: text!("drain nodes zones", "排空 节点 可用区"),
        },
        GlobalPage::Changes => {
            Names { title: text!("Changes", "变更"), keywords: text!("waiting inbox", "待办") }
        }
        GlobalPage::Requests => Names {
            title: text!("Requests", "申请"),
            keywords: text!("approve approvals", "审批"),
        },
        GlobalPage::Operations => Names { title: text!("Operations", "操作"), keywords: "" },
        GlobalPage::Create => Names {
            title: text!("Create ensemble", "创建集群"),
            keywords: text!("new add", "新建"),
        },
        GlobalPage::NewTenant => Names {
            title: text!("Create tenant", "创建租户"),
            keywords: text!("new chroot shared path", "新建 共享"),
        },
        GlobalPage::Bulk => {
            Names { title: text!("Bulk change", "批量变更"), keywords: text!("many", "") }
        }
        GlobalPage::Settings => Names {
            title: text!("Settings", "设置"),
            keywords: text!("setup storage bucket versions images", "存储 版本 镜像"),
        },
        GlobalPage::Teams => {
            Names { title: text!("Teams", "团队"), keywords: text!("capacity", "容量") }
        }
        GlobalPage::Onboarding => Names {
            title: text!("Onboard a team", "接入团队"),
            keywords: text!("new add", "新建"),
        },
        GlobalPage::Policies => Names {
            title: text!("Policies", "策略"),
            keywords: text!("policy ceilings windows freezes", "上限 维护窗口"),
        },
        GlobalPage::NewPolicy => {
            Names { title: text!("Add a policy", "添加策略"), keywords: text!("new", "新建") }
        }
        GlobalPage::Packages => Names {
            title: text!("Packages", "软件包"),
            keywords: text!("opensaola operators", ""),
        },
        GlobalPage::Publish => Names {
            title: text!("Publish a package", "发布软件包"),
            keywords: text!("upload", "上传"),
        },
        GlobalPage::NewOperator => Names {
            title: text!("Create an operator", "创建 Operator"),
            keywords: text!("new add install", "安装"),
        },
        GlobalPage::Addresses => Names {
            title: text!("Ensembles by address", "按地址接入的集群"),
            keywords: text!(
                "add external virtual machine vm connect string",
                "添加 外部 虚拟机 连接字符串"
            ),
        },
        GlobalPage::Clusters => Names {
            title: text!("Kubernetes clusters", "Kubernetes 集群"),
            keywords: text!("add", "添加"),
        },
        GlobalPage::Objects => Names {
            title: text!("Other objects", "其他对象"),
            keywords: text!("leftover volumes hidden", "遗留卷"),
        },
        GlobalPage::Views => Names {
            title: text!("Saved views", "已保存的视图"),
            keywords: text!("filters", "筛选"),
        },
        GlobalPage::Audit => {
            Names { title: text!("Audit", "审计"), keywords: text!("history", "历史") }
        }
        GlobalPage::Users => Names {
            title: text!("People and roles", "人员与角色"),
            keywords: text!("access users accounts grant", "访问 账号 授权"),
        },
        GlobalPage::Tokens => {
            Names { title: text!("API tokens", "API 令牌"), keywords: text!("access", "") }
        }
        GlobalPage::Oidc => Names {
            title: text!("Company sign-in", "公司登录"),
            keywords: text!("oidc sso groups", "单点登录 用户组"),
        },
        GlobalPage::Credentials => Names {
            title: text!("ZooKeeper credentials", "ZooKeeper 凭据"),
            keywords: text!("digest sasl tls", "证书"),
        },
        GlobalPage::OwnRoles => Names {
            title: text!("Your roles", "你的角色"),
            keywords: text!("access permissions request", "权限"),
        },
        GlobalPage::Sessions => Names {
            title: text!("Your account", "你的账号"),
            keywords: text!(
                "sessions change password email e-mail notifications",
                "会话 修改密码 邮件 通知"
            ),
        },
        GlobalPage::Help => Names {
            title: text!("Help", "帮助"),
            keywords: text!("manual docs documentation runbooks", "手册 文档"),
        },
    },
    subpage: |page| match page {
        Subpage::Connect => {
            Names { title: text!("Connect", "连接"), keywords: text!("address string", "地址") }
        }
        Subpage::Znodes => Names {
            title: text!("Znodes", "浏览 znode"),
            keywords: text!("browse tree explorer export", "导出"),
        },
        Subpage::History => Names {
            title: text!("Znode history", "znode 历史"),
            keywords: text!("undelete bring back who deleted", "找回 删除"),
        },
        Subpage::Timeline => Names {
            title: text!("Timeline", "时间线"),
            keywords: text!("monitoring charts metrics history", "监控 图表 指标"),
        },
        Subpage::Logs => Names { title: text!("Logs", "日志"), keywords: "" },
        Subpage::Alerts => {
            Names { title: text!("Alerts", "告警"), keywords: text!("mute", "静默") }
        }
        Subpage::Clients => Names {
            title: text!("Clients", "客户端"),
            keywords: text!("sessions connections", "会话"),
        },
        Subpage::Writes => Names {
            title: text!("Writes", "写入"),
            keywords: text!("who wrote transactions", "事务"),
        },
        Subpage::Backups => Names {
            title: text!("Backups", "备份"),
            keywords: text!("restore snapshot schedule up", "恢复 快照"),
        },
        Subpage::Move => Names {
            title: text!("Move to another ensemble", "迁移到另一个集群"),
            keywords: text!("migrate migration", "搬迁"),
        },
        Subpage::Sharing => Names {
            title: text!("Tenants", "租户"),
            keywords: text!("share sharing chroot", "共享"),
        },
        Subpage::TenantSettings => Names {
            title: text!("Tenant settings", "租户设置"),
            keywords: text!("quota password rotate delete", "配额 密码 轮换 删除"),
        },
        Subpage::Changes => Names { title: text!("Changes", "变更"), keywords: "" },
        Subpage::Operations => Names { title: text!("Operations", "操作"), keywords: "" },
        Subpage::Audit => Names { title: text!("Audit", "审计"), keywords: "" },
        Subpage::Settings => Names {
            title: text!("Settings", "设置"),
            keywords: text!("tls sasl zoo.cfg heap memory cpu volumes", "堆 内存 卷"),
        },
        Subpage::Usage => Names {
            title: text!("Znode usage", "znode 用量"),
            keywords: text!("size largest", "大小"),
        },
        Subpage::Find => Names {
            title: text!("Search znodes", "搜索 znode"),
            keywords: text!("find", "查找"),
        },
        Subpage::Compare => Names {
            title: text!("Compare znodes", "比较 znode"),
            keywords: text!("diff", "差异"),
        },
        Subpage::Import => Names {
            title: text!("Import znodes", "导入 znode"),
            keywords: text!("upload", "上传"),
        },
        Subpage::Manifest => {
            Names { title: text!("YAML", "YAML"), keywords: text!("manifests", "清单") }
        }
        Subpage::StatusLinks => Names {
            title: text!("Status page", "状态页"),
            keywords: text!("share links", "分享 链接"),
        },
        Subpage::Package => Names {
            title: text!("Change package", "更换软件包"),
            keywords: text!("update", "更新"),
        },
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
