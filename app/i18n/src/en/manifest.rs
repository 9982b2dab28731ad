use menagerie_model::kubernetes::object::Presence;

use super::super::manifest::ManifestMessages;

pub const MANIFEST: ManifestMessages = ManifestMessages {
    objects: "Objects",
    yaml: "YAML",
    open: "YAML",
    open_label: |kind, name| format!("YAML of {kind} {name}"),
    read_at: |at, version| format!("read at {}, resource version {version}", at.format_time()),
    redaction_note: "Passwords and values of environment variables read “(set)”; managed fields are left out.",
    monitoring: "ServiceMonitor and PrometheusRule",
    presence: |presence| match presence {
        Presence::Present => "Created by the package.",
        Presence::Missing => {
            "Missing. Once Prometheus's operator is installed, the package creates it at the next change of the Middleware."
        }
        Presence::Forbidden => "Menagerie lacks permission to read it. Apply the role menagerie-read again.",
        Presence::Unknown => "Unknown, because the API server didn't answer.",
    },
};
