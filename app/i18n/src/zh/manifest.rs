use menagerie_model::kubernetes::object::Presence;

use super::super::manifest::ManifestMessages;

pub const MANIFEST: ManifestMessages = ManifestMessages {
    objects: "对象",
    yaml: "YAML",
    open: "YAML",
    open_label: |kind, name| format!("{kind} {name} 的 YAML"),
    read_at: |at, version| format!("读取于 {}，资源版本 {version}", at.format_time()),
    redaction_note: "密码和环境变量的值显示为“(set)”；managedFields 已略去。",
    monitoring: "ServiceMonitor 和 PrometheusRule",
    presence: |presence| match presence {
        Presence::Present => "已由软件包创建。",
        Presence::Missing => "不存在。安装 Prometheus Operator 后，软件包会在 Middleware 下次变更时创建它。",
        Presence::Forbidden => "Menagerie 没有权限读取它。请重新应用角色 menagerie-read。",
        Presence::Unknown => "API 服务器没有响应，状态未知。",
    },
};
