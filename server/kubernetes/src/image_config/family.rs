//! How each known family of images turns variables into a configuration.

use menagerie_model::{actions::adoption::ImageFamily, kubernetes::image::split};

use super::pod::OriginalPod;

pub(crate) struct Traits {
    /// The script that writes the configuration from variables, under each of its names.
    pub entrypoints: &'static [&'static str],
    /// Other scripts of the image that a command may name.
    pub scripts: &'static [&'static str],
    pub config_dir: &'static str,
    /// Where the image keeps its programs. Nothing that is mounted there reaches another image.
    pub home: &'static [&'static str],
    /// The volumes that the image declares.
    pub volumes: &'static [&'static str],
    /// The user as which the entrypoint runs the server.
    pub user: i64,
    /// Settings that no variable changes.
    pub fixed: &'static [(&'static str, &'static str)],
    /// Each variable with its setting, and the image's default if it has one.
    pub settings: &'static [(&'static str, &'static str, &'static str)],
    /// The variables with JVM flags, in the order in which the JVM gets them.
    pub flag_vars: &'static [&'static str],
    pub heap_mb: u32,
    pub log_level_var: &'static str,
    /// The prefix of the variables that the image reads. An unknown one is refused.
    pub prefix: &'static str,
}

const OFFICIAL: Traits = Traits {
    entrypoints: &["/docker-entrypoint.sh"],
    scripts: &["zkServer.sh"],
    config_dir: "/conf",
    home: &["/apache-zookeeper-"],
    volumes: &["/data", "/datalog", "/logs"],
    user: 1000,
    fixed: &[],
    settings: &[
        ("ZOO_DATA_DIR", "dataDir", "/data"),
        ("ZOO_DATA_LOG_DIR", "dataLogDir", "/datalog"),
        ("ZOO_TICK_TIME", "tickTime", "2000"),
        ("ZOO_INIT_LIMIT", "initLimit", "5"),
        ("ZOO_SYNC_LIMIT", "syncLimit", "2"),
        ("ZOO_AUTOPURGE_PURGEINTERVAL", "autopurge.purgeInterval", "0"),
        ("ZOO_AUTOPURGE_SNAPRETAINCOUNT", "autopurge.snapRetainCount", "3"),
        ("ZOO_MAX_CLIENT_CNXNS", "maxClientCnxns", "60"),
        ("ZOO_STANDALONE_ENABLED", "standaloneEnabled", ""),
        ("ZOO_ADMINSERVER_ENABLED", "admin.enableServer", ""),
        ("ZOO_4LW_COMMANDS_WHITELIST", "4lw.commands.whitelist", ""),
        ("ZOO_PORT", "clientPort", ""),
    ],
    flag_vars: &[
        "JAVA_TOOL_OPTIONS",
        "JDK_JAVA_OPTIONS",
        "SERVER_JVMFLAGS",
        "JVMFLAGS",
        "_JAVA_OPTIONS",
    ],
    heap_mb: 1000,
    log_level_var: "ZOO_LOG4J_PROP",
    prefix: "ZOO",
};

const BITNAMI: Traits = Traits {
    entrypoints: &["/entrypoint.sh", "/opt/bitnami/scripts/zookeeper/entrypoint.sh"],
    scripts: &["/run.sh", "/opt/bitnami/scripts/zookeeper/run.sh"],
    config_dir: "/opt/bitnami/zookeeper/conf",
    home: &["/opt/bitnami/zookeeper/lib", "/opt/bitnami/zookeeper/bin", "/opt/bitnami/scripts"],
    volumes: &[],
    user: 1001,
    fixed: &[("dataDir", "/bitnami/zookeeper/data")],
    settings: &[
        ("ZOO_DATA_LOG_DIR", "dataLogDir", ""),
        ("ZOO_PORT_NUMBER", "clientPort", ""),
        ("ZOO_TICK_TIME", "tickTime", "2000"),
        ("ZOO_INIT_LIMIT", "initLimit", "10"),
        ("ZOO_SYNC_LIMIT", "syncLimit", "5"),
        ("ZOO_PRE_ALLOC_SIZE", "preAllocSize", ""),
        ("ZOO_SNAPCOUNT", "snapCount", ""),
        ("ZOO_MAX_CNXNS", "maxCnxns", ""),
        ("ZOO_MAX_CLIENT_CNXNS", "maxClientCnxns", "60"),
        ("ZOO_MAX_SESSION_TIMEOUT", "maxSessionTimeout", "40000"),
        ("ZOO_AUTOPURGE_INTERVAL", "autopurge.purgeInterval", "0"),
        ("ZOO_AUTOPURGE_RETAIN_COUNT", "autopurge.snapRetainCount", "3"),
        ("ZOO_4LW_COMMANDS_WHITELIST", "4lw.commands.whitelist", ""),
        ("ZOO_LISTEN_ALLIPS_ENABLED", "quorumListenOnAllIPs", ""),
        ("ZOO_ADMIN_SERVER_ADDRESS", "admin.serverAddress", ""),
        ("ZOO_ADMIN_SERVER_PORT_NUMBER", "admin.serverPort", ""),
    ],
    flag_vars: OFFICIAL.flag_vars,
    heap_mb: 1024,
    log_level_var: "ZOO_LOG_LEVEL",
    prefix: "ZOO",
};

const CONFLUENT: Traits = Traits {
    entrypoints: &["/etc/confluent/docker/run"],
    scripts: &[],
    config_dir: "/etc/kafka",
    home: &["/etc/confluent", "/usr/share/java"],
    volumes: &["/var/lib/zookeeper/data", "/var/lib/zookeeper/log"],
    user: 1000,
    fixed: &[("dataDir", "/var/lib/zookeeper/data"), ("dataLogDir", "/var/lib/zookeeper/log")],
    settings: &[
        ("ZOOKEEPER_CLIENT_PORT", "clientPort", ""),
        ("ZOOKEEPER_TICK_TIME", "tickTime", ""),
        ("ZOOKEEPER_INIT_LIMIT", "initLimit", ""),
        ("ZOOKEEPER_SYNC_LIMIT", "syncLimit", ""),
        ("ZOOKEEPER_MAX_CLIENT_CNXNS", "maxClientCnxns", ""),
        ("ZOOKEEPER_MIN_SESSION_TIMEOUT", "minSessionTimeout", ""),
        ("ZOOKEEPER_MAX_SESSION_TIMEOUT", "maxSessionTimeout", ""),
        ("ZOOKEEPER_AUTOPURGE_SNAP_RETAIN_COUNT", "autopurge.snapRetainCount", ""),
        ("ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL", "autopurge.purgeInterval", ""),
        ("ZOOKEEPER_GLOBAL_OUTSTANDING_LIMIT", "globalOutstandingLimit", ""),
        ("ZOOKEEPER_PRE_ALLOC_SIZE", "preAllocSize", ""),
        ("ZOOKEEPER_SNAP_COUNT", "snapCount", ""),
        ("ZOOKEEPER_QUORUM_LISTEN_ON_ALL_IPS", "quorumListenOnAllIPs", ""),
        ("ZOOKEEPER_ADMIN_ENABLE_SERVER", "admin.enableServer", ""),
    ],
    flag_vars: &[
        "JAVA_TOOL_OPTIONS",
        "JDK_JAVA_OPTIONS",
        "KAFKA_HEAP_OPTS",
        "KAFKA_JVM_PERFORMANCE_OPTS",
        "KAFKA_JMX_OPTS",
        "KAFKA_OPTS",
        "_JAVA_OPTIONS",
    ],
    heap_mb: 512,
    log_level_var: "ZOOKEEPER_LOG4J_ROOT_LOGLEVEL",
    prefix: "ZOOKEEPER_",
};

pub(crate) const fn traits(family: ImageFamily) -> &'static Traits {
    match family {
        ImageFamily::Official => &OFFICIAL,
        ImageFamily::Bitnami => &BITNAMI,
        ImageFamily::Confluent => &CONFLUENT,
    }
}

/// Recognizes the family. A mirror may drop Bitnami's name, but not its directory.
pub(crate) fn recognize(pod: &OriginalPod) -> Option<ImageFamily> {
    let (repository, _) = split(pod.server.image.as_deref()?.split('@').next()?);
    if repository.contains("bitnami") || pod.mount_at("/bitnami/zookeeper/data").is_some() {
        return Some(ImageFamily::Bitnami);
    }
    match repository.rsplit('/').next()? {
        "cp-zookeeper" => Some(ImageFamily::Confluent),
        "zookeeper" => Some(ImageFamily::Official),
        _ => None,
    }
}
