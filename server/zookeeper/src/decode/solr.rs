//! Decodes SolrCloud's collection state (`state.json`) and shard leaders.

use super::{
    json::Json,
    outline::{Style, render_outline},
};

/// Renders one line per replica, or the leader with its core's URL.
pub fn decode(path: &str, bytes: &[u8]) -> Option<String> {
    match path.split('/').collect::<Vec<_>>()[..] {
        [.., "collections", name, "state.json"] => decode_state(name, bytes),
        [.., "collections", _, "leaders", _, "leader"] => decode_leader(bytes),
        _ => None,
    }
}

fn decode_state(collection: &str, bytes: &[u8]) -> Option<String> {
    let json = Json::parse_with_fields(bytes, &[collection])?;
    json.get(collection)?.get("shards")?;
    // Don't count replicas by state: a replica stays `active` here after its node has crashed.
    render_outline(&json, &|names, value| match (names, value) {
        ([_, "shards"] | [_, "shards", _, "replicas"], Json::Object(fields)) => {
            Style::Note(fields.len().to_string())
        }
        ([_, "shards", _, "replicas", _], _) => Style::Row,
        _ => Style::Plain,
    })
}

fn decode_leader(bytes: &[u8]) -> Option<String> {
    let json = Json::parse_with_fields(bytes, &["core", "node_name", "base_url"])?;
    let base = json.get("base_url")?.text()?.trim_end_matches('/');
    render_outline(&json, &|names, value| match (names, value) {
        (["core"], Json::Text(core)) => Style::Note(format!("{base}/{core}")),
        _ => Style::Plain,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The samples were written by SolrJ 9.7.0.
    #[test]
    fn state_shows_one_line_per_replica() {
        let sample = include_bytes!("fixtures/solr-state.json");
        let text = decode("/solr/collections/books/state.json", sample).unwrap();
        assert!(text.contains("      replicas (2)\n        core_node1: {"), "{text}");
        assert!(
            text.lines()
                .any(|line| line.contains("core_node2: {") && line.contains("state: recovering")),
            "{text}"
        );
        assert_eq!(decode("/collections/films/state.json", sample), None);
        assert_eq!(decode("/collections/books/state.json", br#"{"books":{}}"#), None);
    }

    #[test]
    fn leader_shows_core_url() {
        let text = decode(
            "/collections/books/leaders/shard1/leader",
            include_bytes!("fixtures/solr-leader.json"),
        )
        .unwrap();
        assert!(
            text.contains(
                "core: books_shard1_replica_n1 (http://solr-1:8983/solr/books_shard1_replica_n1)\n"
            ),
            "{text}"
        );
    }
}
