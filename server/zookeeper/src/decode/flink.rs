//! Decodes Flink's `connection_info`: a Java serialisation stream with the leader's address and
//! session `UUID`.

use uuid::Uuid;

use super::{lines::Lines, utf};

/// The header of a Java stream that starts with a block of up to 255 bytes. Longer addresses are
/// left to the Java decoder.
const STREAM_PREFIX: &[u8] = b"\xac\xed\0\x05\x77";
/// The class descriptor that Java writes before the two halves of a `UUID`.
const UUID_PREFIX: &[u8] = b"sr\0\x0ejava.util.UUID\xbc\x99\x03\xf7\x98\x6d\x85\x2f\x02\0\x02J\0\x0cleastSigBitsJ\0\x0bmostSigBitsxp";

/// Renders the leader's address and session ID.
pub fn decode(path: &str, bytes: &[u8]) -> Option<String> {
    path.strip_suffix("/connection_info")?;
    let (length, rest) = bytes.strip_prefix(STREAM_PREFIX)?.split_first()?;
    let (block, rest) = rest.split_at_checked((*length).into())?;
    let (address, _) = utf::read_string(block).filter(|(_, after)| after.is_empty())?;
    // The lower half comes first.
    let session =
        u128::from_be_bytes(rest.strip_prefix(UUID_PREFIX)?.try_into().ok()?).rotate_left(64);
    let mut lines = Lines::default();
    lines.add(0, format_args!("leaderAddress: {address}"));
    lines.add(0, format_args!("leaderSessionID: {}", Uuid::from_u128(session)));
    lines.into_text(true)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Written by Java 17, with the two calls that Flink makes.
    #[test]
    fn leader_shows_address_and_session() {
        let bytes = hex::decode(include_str!("fixtures/flink.hex").trim()).unwrap();
        let path = "/flink/default/leader/rest_server/connection_info";
        let expected = "leaderAddress: http://jobmanager:8081\nleaderSessionID: \
            3f2b8c1e-5d4a-4e6f-9a7b-0c1d2e3f4a5b\n";
        assert_eq!(decode(path, &bytes).as_deref(), Some(expected));
        assert_eq!(decode("/a", &bytes), None);
        assert_eq!(decode(path, &[bytes, vec![0x70]].concat()), None);
    }
}
