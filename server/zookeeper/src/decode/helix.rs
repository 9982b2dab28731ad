//! Decodes Helix's `ZNRecord`, in which Pinot stores ideal states, external views, live instances
//! and segment metadata.

use std::collections::BTreeMap;

use super::{
    json::Json,
    outline::{Style, render_outline},
};

/// Renders the fields, with dates, one line per segment, and replica counts by state.
pub fn decode(path: &str, bytes: &[u8]) -> Option<String> {
    let json = Json::parse_with_fields(bytes, &["id", "simpleFields", "mapFields", "listFields"])?;
    let has_states = matches!(path.rsplit('/').nth(1), Some("IDEALSTATES" | "EXTERNALVIEW"));
    render_outline(&json, &|names, value| match names {
        ["mapFields"] if has_states => summarise_states(value).map_or(Style::Plain, Style::Note),
        ["mapFields", _] if has_states => Style::Row,
        // Use the same format as a znode's ephemeral owner.
        ["simpleFields", "SESSION_ID"] => parse_session_id(value)
            .map_or(Style::Plain, |id| Style::Note(format!("ZooKeeper session {id:#x}"))),
        [.., name] if name.to_ascii_lowercase().trim_end_matches("stamp").ends_with("time") => {
            Style::Time
        }
        _ => Style::Plain,
    })
}

fn parse_session_id(value: &Json) -> Option<u64> {
    u64::from_str_radix(value.text()?, 16).ok()
}

fn summarise_states(segments: &Json) -> Option<String> {
    let mut counts = BTreeMap::<&str, usize>::new();
    for (_, state) in segments.fields().iter().flat_map(|(_, replicas)| replicas.fields()) {
        *counts.entry(state.text()?).or_default() += 1;
    }
    let counts: Vec<_> = counts.iter().map(|(state, count)| format!("{count} {state}")).collect();
    (!counts.is_empty()).then(|| format!("replicas: {}", counts.join(", ")))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The samples were written by Helix 1.3.1.
    #[test]
    fn segments_show_rows_and_replica_counts() {
        let view = decode(
            "/pinot/EXTERNALVIEW/orders_OFFLINE",
            include_bytes!("fixtures/helix-view.json"),
        )
        .unwrap();
        let expected = "mapFields (replicas: 1 ERROR, 3 ONLINE)\n  orders_0: {Server_a_8098: \
            ONLINE, Server_b_8098: ONLINE}\n";
        assert!(view.contains(expected), "{view}");
        let ideal = decode(
            "/pinot/IDEALSTATES/orders_OFFLINE",
            include_bytes!("fixtures/helix-ideal.json"),
        )
        .unwrap();
        assert!(ideal.contains("mapFields (replicas: 4 ONLINE)\n"), "{ideal}");
    }

    #[test]
    fn live_instance_shows_session_id() {
        let text = decode(
            "/pinot/LIVEINSTANCES/Server_a_8098",
            include_bytes!("fixtures/helix-live.json"),
        )
        .unwrap();
        assert!(text.contains("(ZooKeeper session 0x100000a1b2c0003)\n"), "{text}");
    }

    #[test]
    fn only_time_fields_get_dates() {
        let record = br#"{"id":"a","simpleFields":{"end.time":"1700000000000","size":"1700000000000"},"mapFields":{},"listFields":{}}"#;
        assert!(decode("/a", record).unwrap().contains("22:13:20 UTC)\n  size: 1700000000000\n"));
        assert_eq!(decode("/pinot/IDEALSTATES/a", br#"{"id":"a"}"#), None);
    }
}
