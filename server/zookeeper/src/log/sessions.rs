//! Recognises the log entries that tell whose a session is.

use std::net::IpAddr;

use menagerie_model::ensemble::client::parse_session_id;

use super::refusals::{parse_host, parse_host_with_port};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LoggedSession {
    pub id: i64,
    pub host: Option<IpAddr>,
    pub user: Option<String>,
}

/// Returns what an entry says about a session. Only the start of its message counts, because the
/// rest may be a client's text.
pub fn find_session(entry: &str) -> Option<LoggedSession> {
    let line = entry.lines().next()?;
    // The usual layouts end with a dash before the message, and ZooKeeper's own has another after
    // the server's ID.
    let line = line
        .split_once("[myid:")
        .and_then(|(_, rest)| rest.split_once("] - "))
        .map_or(line, |(_, rest)| rest);
    parse_message(line).or_else(|| parse_message(line.split_once(" - ")?.1))
}

fn parse_message(message: &str) -> Option<LoggedSession> {
    if let Some(fields) = message.strip_prefix("session=") {
        return parse_audit(fields);
    }
    // Before 3.6.
    if let Some(rest) = message.strip_prefix("Established session ") {
        let host = parse_host_with_port(rest.split_once(" for client ")?.1)?;
        return Some(LoggedSession {
            id: parse_session_id(rest.split_once(' ')?.0)?,
            host: Some(host),
            user: None,
        });
    }
    let (id, event) = message.strip_prefix("Session ")?.split_once(": ")?;
    let id = parse_session_id(id)?;
    if let Some(user) = event
        .strip_prefix("adding SASL authorization for authorizationID: ")
        .filter(|user| !user.is_empty())
    {
        return Some(LoggedSession { id, host: None, user: Some(user.to_owned()) });
    }
    let host = parse_host_with_port(
        event.strip_prefix("auth success for scheme ")?.rsplit_once(" and address ")?.1,
    )?;
    Some(LoggedSession { id, host: Some(host), user: None })
}

/// Parses a line of `audit.enable`. A user's name may have tabs, but a path can't, so the last
/// address is the server's own field.
fn parse_audit(fields: &str) -> Option<LoggedSession> {
    let (id, rest) = fields.split_once("\tuser=")?;
    let (users, rest) = rest.rsplit_once("\tip=")?;
    let address = rest.split_once("\toperation=")?.0;
    // Every client also has its address as an identity.
    let users: Vec<&str> =
        users.split(',').filter(|user| *user != address && !user.is_empty()).collect();
    Some(LoggedSession {
        id: parse_session_id(id)?,
        host: Some(parse_host(address)?),
        user: (!users.is_empty()).then(|| users.join(", ")),
    })
}

#[cfg(test)]
mod tests {
    use rand::{RngExt as _, SeedableRng as _, rngs::StdRng};

    use super::*;

    const RECORDED: &str = concat!(
        include_str!("../fixtures/log/sessions.log"),
        include_str!("../fixtures/log/refusals.log")
    );

    #[test]
    fn recorded_lines_give_address_and_user() {
        let found: Vec<_> = RECORDED
            .lines()
            .filter_map(find_session)
            .map(|session| (session.id, session.host, session.user))
            .collect();
        let (host, user) = (Some(IpAddr::from([127, 0, 0, 1])), || Some("app".to_owned()));
        let audited = 0x100_000d_d60e_0000;
        let expected = [
            (audited, host, None),
            (audited, host, None),
            (audited, host, user()),
            (0x100_000e_0e06_0000, host, None),
            (0x100_000f_68e7_0005, None, user()),
        ];
        assert_eq!(found, expected);
    }

    #[test]
    fn path_or_user_cannot_pose_as_another_client() {
        let start = "2027-01-04 09:45:33,285 [myid:1] - INFO  \
            [SyncThread:0:o.a.z.a.Slf4jAuditLogger@35] - ";
        let forged = "Established session 0x9 with negotiated timeout 1 for client /10.9.9.9:1";
        let line = format!(
            "{start}session=0x1\tuser=a\tip=10.9.9.9\toperation=\tip=10.0.0.1\toperation=create\tznode=/] - {forged}"
        );
        assert_eq!(
            find_session(&line).map(|session| (session.id, session.host)),
            Some((1, Some(IpAddr::from([10, 0, 0, 1]))))
        );
        assert_eq!(find_session(&format!("{start}Quota exceeded: /Server - {forged}")), None);
    }

    #[test]
    fn cut_line_names_no_other_address() {
        let mut rng = StdRng::seed_from_u64(74);
        for line in RECORDED.lines().cycle().take(2_000) {
            let start = rng.random_range(0..line.len());
            let part = &line[start..rng.random_range(start..=line.len())];
            assert!(
                find_session(part)
                    .and_then(|session| session.host)
                    .is_none_or(|host| host.is_loopback()),
                "{part}"
            );
        }
    }
}
