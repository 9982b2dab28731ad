//! Decodes SolrCloud's collection state (`state.json`) and shard leaders.

use super::{
    json::Json,
    outline::{Style, outline},
};

/// Renders one line per replica, or the leader with its core's URL.
pub fn decoded(path: &str, bytes: &[u8]) -> Option<String> {
    match path.split('/').collect::<Vec<_>>()[..] {
        [.., "collections", name, "state.json"] => state(name, bytes),
        [.., "collections", _, "leaders", _, "leader"] => leader(bytes),
        _ => None,
    }
}

fn state(collection: &str, bytes: &[u8]) -> Option<String> {
    let json = Json::with(bytes, &[collection])?;
    json.get(collection)?.get("shards")?;
    // Don't count replicas by state: a replica stays `active` here after its node has crashed.
    outline(&json, &|names, value| match (names, value) {
        ([_, "shards"] | [_, "shards", _, "replicas"], Json::Object(all)) => Style::Note(all.len().to_string()),
        ([_, "shards", _, "replicas", _], _) => Style::Row,
        _ => Style::Plain,
    })
}

fn leader(bytes: &[u8]) -> Option<String> {
    let json = Json::with(bytes, &["core", "node_name", "base_url"])?;
    let base = json.get("base_url")?.text()?.trim_end_matches('/');
    outline(&json, &|names, value| match (names, value) {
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
        let told = decoded("/solr/collections/books/state.json", sample).unwrap();
        assert!(told.contains("      replicas (2)\n        core_node1: {"), "{told}");
        assert!(told.lines().any(|line| line.contains("core_node2: {") && line.contains("state: recovering")), "{told}");
        assert_eq!(decoded("/collections/films/state.json", sample), None);
        assert_eq!(decoded("/collections/books/state.json", br#"{"books":{}}"#), None);
    }

    #[test]
    fn leader_shows_core_url() {
        let told = decoded("/collections/books/leaders/shard1/leader", include_bytes!("fixtures/solr-leader.json")).unwrap();
        assert!(told.contains("core: books_shard1_replica_n1 (http://solr-1:8983/solr/books_shard1_replica_n1)\n"), "{told}");
    }
}
