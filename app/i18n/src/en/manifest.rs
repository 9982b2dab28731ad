use super::super::manifest::ManifestMessages;

pub const MANIFEST: ManifestMessages = ManifestMessages {
    objects: "Objects",
    yaml: "YAML",
    open: "YAML",
    open_label: |kind, name| format!("YAML of {kind} {name}"),
    read_at: |at, version| format!("read at {}, resource version {version}", at.format_time()),
    redaction_note: "Passwords and values of environment variables read “(set)”; managed fields are left out.",
};
