use super::super::manifest::ManifestMessages;

pub const MANIFEST: ManifestMessages = ManifestMessages {
    objects: "对象",
    yaml: "YAML",
    open: "YAML",
    open_label: |kind, name| format!("{kind} {name} 的 YAML"),
    read_at: |at, version| format!("读取于 {}，资源版本 {version}", at.format_time()),
    redaction_note: "密码和环境变量的值显示为“(set)”；managedFields 已略去。",
};
