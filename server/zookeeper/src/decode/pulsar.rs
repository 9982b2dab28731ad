//! Decodes Pulsar's managed ledgers: a topic's `ManagedLedgerInfo` and, below it, each
//! subscription's `ManagedCursorInfo`.

use super::{
    lines::Lines,
    message::{
        Kind::{Message, Plain, Time},
        Schema, write,
    },
};

const POSITION: Schema = &[(1, "ledgerId", Plain), (2, "entryId", Plain)];
const RANGE: Schema =
    &[(1, "lowerEndpoint", Message(POSITION)), (2, "upperEndpoint", Message(POSITION))];
const PROPERTY: Schema = &[(1, "key", Plain), (2, "value", Plain)];
const LEDGER: Schema =
    &[(1, "ledgerId", Plain), (2, "entries", Plain), (3, "size", Plain), (4, "timestamp", Time)];
const TOPIC: Schema = &[
    (1, "ledgerInfo", Message(LEDGER)),
    (2, "terminatedPosition", Message(POSITION)),
    (3, "properties", Message(PROPERTY)),
];
const CURSOR: Schema = &[
    (1, "cursorsLedgerId", Plain),
    (2, "markDeleteLedgerId", Plain),
    (3, "markDeleteEntryId", Plain),
    (4, "individualDeletedMessages", Message(RANGE)),
    (5, "properties", Message(PROPERTY)),
    (6, "lastActive", Time),
    (8, "cursorProperties", Message(PROPERTY)),
];

/// Renders a topic's ledgers or a subscription's position.
pub fn decode(path: &str, bytes: &[u8]) -> Option<String> {
    let (_, topic) = path.split_once("/managed-ledgers/")?.1.split_once("/persistent/")?;
    let mut lines = Lines::default();
    write(&mut lines, 0, bytes, if topic.contains('/') { CURSOR } else { TOPIC })?;
    lines.into_text(true)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The samples follow the public schema, `MLDataFormats.proto`.
    #[test]
    fn topic_and_subscription_show_field_names() {
        let topic = decode(
            "/managed-ledgers/public/default/persistent/orders",
            b"\n\x09\x08\x05\x10\x07\x18\x80\x01\x20\0",
        );
        assert_eq!(
            topic.as_deref(),
            Some("ledgerInfo\n  ledgerId: 5\n  entries: 7\n  size: 128\n  timestamp: 0\n")
        );
        let cursor = decode(
            "/managed-ledgers/public/default/persistent/orders/billing",
            b"\x08\x06\x10\x05\x18\x03",
        );
        assert_eq!(
            cursor.as_deref(),
            Some("cursorsLedgerId: 6\nmarkDeleteLedgerId: 5\nmarkDeleteEntryId: 3\n")
        );
        assert_eq!(decode("/managed-ledgers/public/default", b"\x08\x06"), None);
    }
}
