//! Recognises the faults that servers log just before they exit, or repeatedly while they can't
//! join.

use menagerie_model::ServerFault;

/// Messages that name a cause. In an entry with several, the first of this list wins.
const CAUSES: &[(&str, ServerFault)] = &[
    ("No space left on device", ServerFault::DiskFull { volumes: Vec::new() }),
    ("Disk quota exceeded", ServerFault::DiskFull { volumes: Vec::new() }),
    ("OutOfMemoryError: Java heap space", ServerFault::HeapExhausted),
    ("OutOfMemoryError: GC overhead limit exceeded", ServerFault::HeapExhausted),
    ("Too many open files", ServerFault::FileLimitReached),
    ("SSL isn't supported in NIOServerCnxn", ServerFault::ConfigInvalid),
    ("The current epoch, ", ServerFault::EpochOutdated),
    (" is less than the current epoch, ", ServerFault::EpochOutdated),
    ("Log directory has snapshot files", ServerFault::DirectoriesMixed),
    ("Snapshot directory has log files", ServerFault::DirectoriesMixed),
    (" is less than accepted epoch, ", ServerFault::EpochAhead),
    ("myid file is missing", ServerFault::IdMissing),
    ("IllegalArgumentException: serverid ", ServerFault::IdMissing),
    ("server with our own ID", ServerFault::IdTaken),
    ("Unable to start AdminServer", ServerFault::AdminPortTaken),
    ("BindException: Address already in use", ServerFault::PortTaken),
    ("CertificateExpiredException", ServerFault::CertificateExpired),
    ("Failed to verify both host address and host name", ServerFault::CertificateLacksName),
    ("unable to find valid certification path", ServerFault::CertificateUntrusted),
    ("Path does not chain with any of the trust anchors", ServerFault::CertificateUntrusted),
    ("Failed to create KeyManager", ServerFault::KeyStoreUnreadable),
    ("Failed to create TrustManager", ServerFault::KeyStoreUnreadable),
    ("SASL configuration did not allow", ServerFault::SaslLoginFailed),
    ("No JAAS configuration section named", ServerFault::SaslLoginFailed),
    ("Failed to initialize authentication mechanism using SASL", ServerFault::SaslLoginFailed),
    ("Failed to authenticate using SASL", ServerFault::SaslRejected),
    ("Authentication failed against server addr", ServerFault::SaslRejected),
    // A server also warns of optional classes that it runs without.
    ("thread \"main\" java.lang.NoClassDefFoundError", ServerFault::ClassMissing),
    ("Could not find or load main class", ServerFault::ClassMissing),
    // From Menagerie's start script.
    ("ZooKeeper's jars are missing", ServerFault::ClassMissing),
    ("Unrecognized VM option", ServerFault::JvmOptionsInvalid),
    ("Unrecognized option: ", ServerFault::JvmOptionsInvalid),
    ("Improperly specified VM option", ServerFault::JvmOptionsInvalid),
    ("Invalid maximum heap size", ServerFault::JvmOptionsInvalid),
    ("Invalid initial heap size", ServerFault::JvmOptionsInvalid),
    ("Too small maximum heap", ServerFault::JvmOptionsInvalid),
    ("Initial heap size set to a larger value", ServerFault::JvmOptionsInvalid),
    ("Multiple garbage collectors selected", ServerFault::JvmOptionsInvalid),
    ("Could not find agent library", ServerFault::JvmOptionsInvalid),
    ("Error opening zip file or JAR manifest missing", ServerFault::JvmOptionsInvalid),
];
/// Messages that follow many causes.
const GENERAL: &[(&str, ServerFault)] = &[
    // A server says so too if it has snapshots that it may not read, or whose znodes are too large
    // for it.
    ("No snapshot found, but there are log entries", ServerFault::SnapshotMissing),
    ("Not able to find valid snapshots", ServerFault::DataBroken),
    ("Unable to access datadir", ServerFault::DataForbidden),
    ("Unable to load database on disk", ServerFault::DataBroken),
    ("Invalid config, exiting abnormally", ServerFault::ConfigInvalid),
    ("Could not create the Java Virtual Machine", ServerFault::JvmOptionsInvalid),
];
/// The threads that handle what clients and other peers send. Their errors say nothing about this
/// server, and can quote a client's text.
const FOREIGN_THREADS: [&str; 4] =
    ["EventLoopGroup", "NIOWorkerThread", "ProcessThread", "LearnerHandler-"];
/// A larger length is taken for damage: four bytes of text give at least twice as much, and no heap
/// would hold such a transaction.
const MIN_GARBAGE_LENGTH: i64 = 0x1000_0000;
/// The maximum length of a host name or address, including the port.
const MAX_ADDRESS_LEN: usize = 300;

/// A fault in an entry.
pub(super) struct LoggedFault<'a> {
    pub fault: ServerFault,
    pub is_general: bool,
    /// The line that shows it best.
    pub line: &'a str,
}

/// Finds the fault in the lines of one entry.
pub(super) fn find<'a>(lines: &[&'a str]) -> Option<LoggedFault<'a>> {
    let head = lines.first()?;
    if is_from_foreign_thread(head) {
        return None;
    }
    let cause = find_parsed(lines, parse_unlisted_id)
        .or_else(|| find_parsed(lines, parse_denied_file))
        .or_else(|| find_listed(lines, CAUSES))
        .or_else(|| find_parsed(lines, parse_length))
        .or_else(|| find_bind_failure(lines));
    if let Some((fault, line)) = cause {
        return Some(LoggedFault { fault, is_general: false, line });
    }
    // The innermost exception says more than the message.
    find_listed(lines, GENERAL).map(|(fault, line)| LoggedFault {
        fault,
        is_general: true,
        line: lines.last().unwrap_or(&line),
    })
}

fn find_parsed<'a>(
    lines: &[&'a str],
    parse: fn(&str) -> Option<ServerFault>,
) -> Option<(ServerFault, &'a str)> {
    lines.iter().find_map(|line| Some((parse(line)?, *line)))
}

fn find_listed<'a>(
    lines: &[&'a str],
    table: &[(&str, ServerFault)],
) -> Option<(ServerFault, &'a str)> {
    table.iter().find_map(|(pattern, fault)| {
        let line = lines.iter().find(|line| line.contains(pattern))?;
        Some((fault.clone(), *line))
    })
}

pub(super) fn is_from_foreign_thread(line: &str) -> bool {
    FOREIGN_THREADS.iter().any(|thread| line.contains(thread))
}

fn parse_unlisted_id(line: &str) -> Option<ServerFault> {
    let (_, rest) = line.split_once("My id ")?;
    let (id, _) = rest.split_once(" not in the peer list")?;
    is_number(id).then(|| ServerFault::IdUnlisted { id: id.to_owned() })
}

/// Counts only the data files. A server that can't write its log file or a heap dump goes on.
fn parse_denied_file(line: &str) -> Option<ServerFault> {
    let is_denied = ["Permission denied", "Read-only file system", "AccessDeniedException"]
        .iter()
        .any(|reason| line.contains(reason));
    (is_denied && line.contains("/version-2")).then_some(ServerFault::DataForbidden)
}

/// Tells an oversized transaction from a damaged file. A client's oversized request is logged as
/// "Len error" instead.
fn parse_length(line: &str) -> Option<ServerFault> {
    let (_, rest) = line.split_once("Unreasonable length = ")?;
    let length: i64 = rest.split(|c: char| !c.is_ascii_digit() && c != '-').next()?.parse().ok()?;
    Some(match u32::try_from(length) {
        Ok(bytes) if length < MIN_GARBAGE_LENGTH => ServerFault::TransactionTooLarge { bytes },
        _ => ServerFault::DataBroken,
    })
}

/// Detects a failure to bind. A server listens on the address that its server list gives for its
/// ID, and that name might not resolve, or might resolve to another pod.
fn find_bind_failure<'a>(lines: &[&'a str]) -> Option<(ServerFault, &'a str)> {
    let failure = *lines.iter().find(|line| {
        line.contains("Cannot assign requested address")
            || line.contains("SocketException: Unresolved address")
    })?;
    let head = *lines.first()?;
    let address = head
        .split_once("while listening to address ")
        .and_then(|(_, address)| parse_address(address));
    let Some(JavaAddress { host, ip, port }) = address else {
        return Some((ServerFault::CannotListen { address: None }, failure));
    };
    let Some(ip) = ip else { return Some((ServerFault::HostsUnknown { hosts: vec![host] }, head)) };
    let host = if host.is_empty() { ip } else { host };
    Some((ServerFault::CannotListen { address: Some(format!("{host}:{port}")) }, head))
}

/// A socket address as Java prints it.
pub(super) struct JavaAddress {
    /// Empty if only the IP address is known.
    pub host: String,
    /// `None` if the name didn't resolve.
    pub ip: Option<String>,
    pub port: String,
}

/// Parses `zk-1.zk/10.0.0.7:3888` or `/10.0.0.7:3888`. An unresolved name appears as
/// `zk-1.zk/<unresolved>:3888`, or as `zk-1.zk:3888` in older versions.
pub(super) fn parse_address(text: &str) -> Option<JavaAddress> {
    let token = text.split_whitespace().next().filter(|word| word.len() <= MAX_ADDRESS_LEN)?;
    let (host_and_ip, port) = token.rsplit_once(':').filter(|(_, port)| is_number(port))?;
    let (host, ip) = match host_and_ip.split_once('/') {
        Some((host, ip)) => (host, Some(ip.trim_matches(['[', ']']))),
        None => (host_and_ip, None),
    };
    let ip = ip.filter(|ip| *ip != "<unresolved>");
    if !is_host(host) || !ip.is_none_or(is_host) {
        return None;
    }
    Some(JavaAddress { host: host.to_owned(), ip: ip.map(str::to_owned), port: port.to_owned() })
}

fn is_host(text: &str) -> bool {
    text.chars().all(|char| char.is_ascii_alphanumeric() || "-._:%".contains(char))
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.len() <= 20 && text.bytes().all(|byte| byte.is_ascii_digit())
}
