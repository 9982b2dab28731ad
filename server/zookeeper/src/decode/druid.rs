//! Decodes the records of Druid processes under `announcements` and `internal-discovery`.

use super::{
    json::Json,
    outline::{Style, render_outline},
};

/// Renders the fields, and annotates sizes with binary units.
pub fn decode(path: &str, bytes: &[u8]) -> Option<String> {
    let names: &[&str] = match path.split('/').collect::<Vec<_>>()[..] {
        [.., "announcements", _] => &["name", "maxSize", "type", "tier"],
        [.., "internal-discovery", _, _] => &["druidNode", "nodeType", "services"],
        _ => return None,
    };
    render_outline(&Json::parse_with_fields(bytes, names)?, &|names, value| match names {
        [.., "maxSize" | "storageSize" | "totalMemory"] => {
            format_size(value).map_or(Style::Plain, Style::Note)
        }
        ["druidNode", "port" | "plaintextPort" | "tlsPort"] if value.text() == Some("-1") => {
            Style::Note("none".into())
        }
        _ => Style::Plain,
    })
}

fn format_size(value: &Json) -> Option<String> {
    let bytes: u64 = value.text()?.parse().ok()?;
    let (bits, unit) =
        [(40, "TiB"), (30, "GiB"), (20, "MiB")].into_iter().find(|(bits, _)| bytes >> bits > 0)?;
    Some(format!("{:.1} {unit}", bytes as f64 / 2_f64.powi(bits)))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The samples were written by Druid 30.0.0.
    #[test]
    fn sizes_get_a_unit_not_a_date() {
        let text = decode(
            "/druid/announcements/a:8083",
            include_bytes!("fixtures/druid-announcement.json"),
        )
        .unwrap();
        assert!(text.contains("maxSize: 2000000000000 (1.8 TiB)\n"), "{text}");
        assert_eq!(decode("/announcements/a", br#"{"name":"a"}"#), None);
    }

    #[test]
    fn data_node_keeps_duplicate_type_fields() {
        let text = decode(
            "/druid/internal-discovery/HISTORICAL/a:8083",
            include_bytes!("fixtures/druid-node.json"),
        )
        .unwrap();
        for line in
            ["    type: dataNodeService\n", "    type: historical\n", "  tlsPort: -1 (none)\n"]
        {
            assert!(text.contains(line), "{text}");
        }
    }
}
