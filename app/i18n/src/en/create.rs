use menagerie_model::{
    actions::create::{Preset, VolumePolicy, platform::MissingPrerequisite},
    ensemble::driver::DriverKind,
};

use super::{
    super::create::{CreateMessages, majority, tolerated_losses},
    count,
};

pub const CREATE: CreateMessages = CreateMessages {
    title: "Create an ensemble",
    errors: |n| format!("{} to correct", count(n, "field", "fields")),
    driver: "Managed by",
    driver_note: "can't be changed later",
    driver_description: |kind| match kind {
        DriverKind::OpenSaola => {
            "A Middleware, run by the operator of OpenSaola's package. Scales by reconfig; no ACLs; only the package's versions."
        }
        DriverKind::Pravega => "The pravega operator scales by reconfig and upgrades. It disables ACLs, and its status lags by up to 30 s.",
        DriverKind::Stackable => "The Stackable operator, with TLS. Experimental: not tested against the real operator.",
        _ => "Menagerie itself: scales by reconfig, upgrades, stops and starts. No operator needed.",
    },
    driver_clusters: |clusters| format!("On {}", clusters.join(", ")),
    driver_install: |kind| match kind {
        DriverKind::OpenSaola => {
            "Not available on any cluster: install OpenSaola, publish its ZooKeeper package (saola install), then create a MiddlewareOperator."
        }
        DriverKind::Pravega => {
            "Not available on any cluster: install the pravega zookeeper-operator and its CRD zookeeperclusters.zookeeper.pravega.io."
        }
        DriverKind::Stackable => {
            "Not available on any cluster: install the Stackable commons, secret, listener and zookeeper operators, and the SecretClass tls."
        }
        _ => "No reachable cluster.",
    },
    platform_missing: |cluster, missing| match missing {
        MissingPrerequisite::Platform => format!("{cluster}: OpenSaola is not installed."),
        MissingPrerequisite::Package => {
            format!(
                "{cluster}: no ZooKeeper package is enabled. Publish one (saola install); if it stays disabled, see the error on its Secret."
            )
        }
        MissingPrerequisite::Operator => {
            format!("{cluster}: no MiddlewareOperator for ZooKeeper is ready. Create one with the baseline zookeeper-operator-standard.")
        }
    },
    location: "Where",
    topology: "Topology",
    topology_note: "more voters, more failures tolerated",
    size: "Size",
    custom: "Custom",
    minimal: "Minimal or custom",
    custom_hint: "Set members, CPU, memory and volume under Advanced",
    custom_sizes: |form| {
        format!("{} × {} CPU, {} memory, {} volume; change it under Advanced", form.members, form.cpu, form.memory, form.storage)
    },
    advanced: "Advanced",
    advanced_note: "driver, version, sizes, storage and placement",
    set_by_preset: "The preset sets members, CPU, memory, heap and volume. Choose Custom to change them.",
    preset: |preset| match preset {
        Preset::Development => "Development",
        Preset::Production => "Production",
    },
    features: "Security, metrics, observers and settings",
    features_note: "for ensembles that Menagerie runs itself",
    metrics_hint: "For Prometheus, on port 7000.",
    settings_hint: "key=value, one per line, as in zoo.cfg.",
    preset_hint: |preset| match preset {
        Preset::Development => "1 member, 1 CPU, 2 Gi memory, 20 Gi volume; survives no loss",
        Preset::Production => {
            "3 members, each 2 CPU, 4 Gi memory, 50 Gi volume; survives the loss of 1. Under Menagerie, also TLS and metrics"
        }
    },
    resources: "Size and storage",
    choose: "Choose one",
    members: "Members",
    namespace_hint: "Created if missing",
    own_namespaces_hint: "Where you can create ensembles",
    name_hint: "a–z, 0–9 and “-”",
    per_member: "per member",
    heap_hint: "MiB per member",
    storage_hint: "per member, data and log",
    default_class: "The cluster's default",
    storage_class: |class| if class.default { format!("{} (default)", class.name) } else { class.name.clone() },
    volume_policy: |volumes| match volumes {
        VolumePolicy::Retain => "Keep volumes after deletion",
        VolumePolicy::Delete => "Delete volumes with the ensemble",
        VolumePolicy::Ephemeral => "No volumes (data is lost with the pods)",
    },
    network: |is_closed| if is_closed { "Clients on port 2181 only" } else { "Every port from every pod" },
    requirements: "Requirements",
    requirements_note: "nothing is written yet",
    fault_tolerance: |n| match n {
        1 => "1 voter, survives no loss.".into(),
        n => format!("{n} voters, survives the loss of {}.", tolerated_losses(n)),
    },
    write_cost: |n| match n {
        1 => "A write waits for 1 disk.".into(),
        n => format!("A write waits for {} disks.", majority(n)),
    },
    cpu: "CPU",
    memory: "Memory",
    volumes: "Volumes",
    times: |n, each| format!("{n} × {each}"),
    objects: "What will be created",
    object_list: |kind| match kind {
        DriverKind::OpenSaola => &[
            "Middleware; OpenSaola and its operator create everything below it",
            "A generated super-user password instead of the package's public one; the operator enforces neither",
        ],
        DriverKind::Stackable => &[
            "ZookeeperCluster with one role group; its operator creates everything below it",
            "TLS from the SecretClass tls, which must exist",
            "A heap of 80% of the memory, regardless of the form",
            "Volumes are kept when it is deleted",
        ],
        DriverKind::Pravega => &["ZookeeperCluster; its operator creates everything below it"],
        _ => &[
            "StatefulSet with its start script in a ConfigMap",
            "Services: one headless for the members, one for clients",
            "PodDisruptionBudget: one member at a time",
            "NetworkPolicy that closes the members' internal ports, if selected",
            "Secret with a generated super-user password, never shown",
        ],
    },
    review: "Review",
    review_next: "Next: every object that will be written. Nothing is written until you confirm.",
    summary: |form| format!("{}/{} on {}", form.namespace, form.name, form.cluster),
    no_cluster: "No cluster is reachable",
    no_cluster_detail: "You can create an ensemble as soon as an API server responds.",
};
