use menagerie_model::kubernetes::object::Presence;

use crate::ensemble::manifest::ManifestMessages;

pub const MANIFEST: ManifestMessages = ManifestMessages {
    objects: text!("Objects", "对象"),
    yaml: text!("YAML", "YAML"),
    open: text!("YAML", "YAML"),
    open_label: |kind, name| message!("YAML of {kind} {name}", "{kind} {name} 的 YAML"),
    read_at: |at, version| {
        message!(
            "read at {}, resource version {version}",
            "读取于 {}，资源版本 {version}",
            at.format_time()
        )
    },
    redaction_note: text!(
        "Passwords and values of environment variables read “(set)”; managed fields are left out.",
        "密码和环境变量的值显示为“(set)”；managedFields 已略去。"
    ),
    monitoring: text!("ServiceMonitor and PrometheusRule", "ServiceMonitor 和 PrometheusRule"),
    presence: |presence| match presence {
        Presence::Present => text!("Created by the package.", "已由软件包创建。"),
        Presence::Missing => {
            text!(
                "Missing. Once Prometheus's operator is installed, the package creates it at the \
                 next change of the Middleware.",
                "不存在。安装 Prometheus Operator 后，软件包会在 Middleware 下次变更时创建它。"
            )
        }
        Presence::Forbidden => text!(
            "Menagerie lacks permission to read it. Apply the role menagerie-read again.",
            "Menagerie 没有权限读取它。请重新应用角色 menagerie-read。"
        ),
        Presence::Unknown => text!(
            "Unknown, because the API server didn't answer.",
            "API 服务器没有响应，状态未知。"
        ),
    },
};
