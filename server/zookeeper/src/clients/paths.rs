//! The ephemeral znodes or the watches of each session. They are counted at any size, while only
//! the first paths are kept.

use std::{collections::HashMap, fmt, io::Read};

use menagerie_model::ensemble::client::parse_session_id;
use serde::{
    Deserializer,
    de::{DeserializeSeed, Error, IgnoredAny, MapAccess, SeqAccess, Visitor},
};

/// The memory for the paths of all sessions.
const MAX_KEPT_BYTES: usize = 16 << 20;
/// Far more than a member can serve.
const MAX_SESSIONS: usize = 500_000;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SessionPaths {
    pub count: u64,
    /// The total length of all paths.
    pub bytes: u64,
    /// All paths, unless [`Self::is_cut`].
    pub paths: Vec<String>,
}

impl SessionPaths {
    pub const fn is_cut(&self) -> bool {
        self.count > self.paths.len() as u64
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PathsBySession {
    sessions: HashMap<i64, SessionPaths>,
    free_bytes: usize,
}

impl Default for PathsBySession {
    fn default() -> Self {
        Self { sessions: HashMap::new(), free_bytes: MAX_KEPT_BYTES }
    }
}

impl PathsBySession {
    pub fn get(&self, session: i64) -> Option<&SessionPaths> {
        self.sessions.get(&session)
    }

    pub fn iter(&self) -> impl Iterator<Item = (i64, &SessionPaths)> {
        self.sessions.iter().map(|(session, paths)| (*session, paths))
    }

    fn add(&mut self, session: i64, path: &str) {
        let entry = self.sessions.entry(session).or_default();
        entry.count += 1;
        entry.bytes += path.len() as u64;
        if let Some(free_bytes) = self.free_bytes.checked_sub(path.len() + size_of::<String>()) {
            self.free_bytes = free_bytes;
            entry.paths.push(path.to_owned());
        }
    }

    /// Parses the output of `wchc`: each session on a line, followed by its paths after a tab.
    /// Stops at any other line.
    pub fn from_lines<'a>(lines: impl Iterator<Item = &'a str>) -> Self {
        let mut paths = Self::default();
        let mut session = None;
        for line in lines {
            match (line.strip_prefix('\t'), session) {
                (Some(path), Some(session)) => paths.add(session, path),
                _ => match parse_session_id(line.trim_end_matches(':')).filter(|id| *id != 0) {
                    Some(id) => session = Some(id),
                    None => break,
                },
            }
        }
        paths
    }

    /// Parses the ephemeral znodes in the output of `dump`. Returns `None` if it has no such
    /// section.
    pub fn from_dump(text: &str) -> Option<Self> {
        let mut lines = text.lines();
        lines.find(|line| line.starts_with("Sessions with Ephemerals"))?;
        Some(Self::from_lines(lines))
    }

    /// Parses the AdminServer's `dump` or `watches` while it arrives. Returns `None` if it has no
    /// paths, as while the server doesn't serve.
    pub fn from_json(json: impl Read) -> serde_json::Result<Option<Self>> {
        serde_json::Deserializer::from_reader(json).deserialize_map(ResponseVisitor)
    }
}

struct ResponseVisitor;

impl<'de> Visitor<'de> for ResponseVisitor {
    type Value = Option<PathsBySession>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a response of the AdminServer")
    }

    fn visit_map<M: MapAccess<'de>>(self, mut fields: M) -> Result<Self::Value, M::Error> {
        let mut paths = None;
        while let Some(key) = fields.next_key::<String>()? {
            if matches!(
                key.as_str(),
                "session_id_to_ephemeral_paths" | "session_id_to_watched_paths"
            ) {
                paths = Some(fields.next_value_seed(PathsBySession::default())?);
            } else {
                fields.next_value::<IgnoredAny>()?;
            }
        }
        Ok(paths)
    }
}

impl<'de> DeserializeSeed<'de> for PathsBySession {
    type Value = Self;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(self)
    }
}

impl<'de> Visitor<'de> for PathsBySession {
    type Value = Self;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("paths by session")
    }

    fn visit_map<M: MapAccess<'de>>(mut self, mut sessions: M) -> Result<Self, M::Error> {
        while let Some(session) = sessions.next_key()? {
            if self.sessions.len() >= MAX_SESSIONS {
                return Err(M::Error::custom("too many sessions"));
            }
            sessions.next_value_seed(OneSession { all: &mut self, session })?;
        }
        Ok(self)
    }
}

struct OneSession<'a> {
    all: &'a mut PathsBySession,
    session: i64,
}

impl<'de> DeserializeSeed<'de> for OneSession<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_seq(self)
    }
}

impl<'de> Visitor<'de> for OneSession<'_> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a list of paths")
    }

    fn visit_seq<S: SeqAccess<'de>>(self, mut paths: S) -> Result<(), S::Error> {
        while let Some(path) = paths.next_element::<String>()? {
            self.all.add(self.session, &path);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dump_matches_admin_server() {
        let admin = PathsBySession::from_json(
            &include_bytes!("../fixtures/3.9.4-standalone.dump.json")[..],
        )
        .unwrap();
        assert_eq!(
            PathsBySession::from_dump(include_str!("../fixtures/3.9.4-standalone.dump.txt")),
            admin
        );
        assert_eq!(
            admin.unwrap().get(0x0100_0242_1002_0001).unwrap().paths,
            ["/app/brokers/ids/2", "/app/locks/lock-0000000000"]
        );
    }

    #[test]
    fn response_without_paths_is_not_an_empty_list() {
        assert_eq!(
            PathsBySession::from_json(
                &include_bytes!("../fixtures/not-serving.voting_view.json")[..]
            )
            .unwrap(),
            None
        );
        assert_eq!(
            PathsBySession::from_dump(
                "This ZooKeeper instance is not currently serving requests\n"
            ),
            None
        );
        assert!(
            PathsBySession::from_json(&br#"{"session_id_to_watched_paths": {"1": ["/a""#[..])
                .is_err()
        );
    }

    #[test]
    fn paths_beyond_the_memory_limit_are_counted() {
        let mut paths = PathsBySession { free_bytes: 100, ..PathsBySession::default() };
        (0..10).for_each(|n| paths.add(-7, &format!("/locks/{n}")));
        let session = paths.get(-7).unwrap();
        assert_eq!(
            (session.count, session.bytes, session.paths.len(), session.is_cut()),
            (10, 80, 3, true)
        );
    }
}
