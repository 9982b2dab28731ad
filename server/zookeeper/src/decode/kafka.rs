//! Decodes Kafka's JSON for brokers, the controller, replica assignments and partition states,
//! under any chroot.

use super::{
    json::Json,
    outline::{Style, render_outline},
};

/// Renders the fields, with dates, and one line per partition in numeric order.
pub fn decode(path: &str, bytes: &[u8]) -> Option<String> {
    let names: &[&str] = match path.split('/').collect::<Vec<_>>()[..] {
        [.., "brokers", "ids", _] => &["version", "host", "port", "jmx_port"],
        [.., "brokers", "topics", _] => &["version", "partitions"],
        [.., "brokers", "topics", _, "partitions", _, "state"] => {
            &["leader", "leader_epoch", "isr"]
        }
        [.., "controller"] => &["version", "brokerid", "timestamp"],
        _ => return None,
    };
    render_outline(&Json::parse_with_fields(bytes, names)?, &style)
}

fn style(names: &[&str], value: &Json) -> Style {
    match (names, value) {
        (["timestamp"], _) => Style::Time,
        (["leader" | "port" | "jmx_port"], _) if value.text() == Some("-1") => {
            Style::Note("none".into())
        }
        (["partitions"], Json::Object(partitions)) => Style::Note(partitions.len().to_string()),
        (["isr"], Json::List(brokers)) => Style::Note(format!("{} in sync", brokers.len())),
        _ => Style::Plain,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The samples were written by Kafka 3.9.0.
    #[test]
    fn broker_and_controller_show_dates() {
        let broker =
            decode("/kafka/brokers/ids/1", include_bytes!("fixtures/kafka-broker.json")).unwrap();
        assert!(
            broker.contains("endpoints: [PLAINTEXT://kafka-1:9092]\n")
                && broker.contains(" UTC)\n"),
            "{broker}"
        );
        let controller =
            decode("/controller", include_bytes!("fixtures/kafka-controller.json")).unwrap();
        assert!(
            controller
                .contains("brokerid: 1\ntimestamp: 1700000000000 (2023-11-14 22:13:20 UTC)\n"),
            "{controller}"
        );
    }

    #[test]
    fn partitions_are_listed_in_order() {
        let topic =
            decode("/brokers/topics/controller", include_bytes!("fixtures/kafka-topic.json"))
                .unwrap();
        let partitions: String =
            (0..12).map(|id| format!("  {id}: [{}, {}]\n", id % 3, (id + 1) % 3)).collect();
        assert!(topic.contains(&format!("partitions (12)\n{partitions}")), "{topic}");
    }

    #[test]
    fn missing_leader_is_annotated() {
        let state = decode(
            "/brokers/topics/a/partitions/0/state",
            include_bytes!("fixtures/kafka-state.json"),
        )
        .unwrap();
        assert!(
            state.contains("leader: -1 (none)\n") && state.contains("isr: [2] (1 in sync)\n"),
            "{state}"
        );
    }

    #[test]
    fn path_and_fields_must_both_match() {
        assert_eq!(decode("/a", include_bytes!("fixtures/kafka-controller.json")), None);
        assert_eq!(decode("/controller", br#"{"version":"brokerid timestamp"}"#), None);
    }
}
