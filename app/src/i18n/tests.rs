//! Scans the fleet page's sources to check that it uses only the messages in the main bundle.

use std::{fs, path::Path};

/// The sources of the fleet page, the layout and their components.
const MAIN_BUNDLE: [&str; 11] = [
    "layout.rs",
    "layout",
    "pages/fleet.rs",
    "pages/fleet",
    "pages/not_found.rs",
    "components/forbidden.rs",
    "components/operation_chip.rs",
    "components/page_title.rs",
    "components/quorum_bar.rs",
    "state",
    "ui",
];
/// Files that first check that the other messages have loaded, or use them only on the server.
const EXEMPT: [&str; 3] = ["layout/breadcrumbs.rs", "ui/problem.rs", "state/url.rs"];

fn used_groups(path: &Path) -> Vec<String> {
    if path.is_dir() {
        return fs::read_dir(path).unwrap().flat_map(|entry| used_groups(&entry.unwrap().path())).collect();
    }
    let text = fs::read_to_string(path).unwrap();
    let group = |rest: &str| rest.trim_start_matches('.').chars().take_while(|c| c.is_alphanumeric() || *c == '_').collect();
    text.split("messages()").skip(1).filter(|_| !EXEMPT.iter().any(|exempt| path.ends_with(exempt))).map(group).collect()
}

#[test]
fn fleet_page_uses_only_bundled_messages() {
    let (_, fields) = include_str!("../../i18n/src/lib.rs").split_once("pub struct Messages {").unwrap();
    let (fields, _) = fields.split_once('}').unwrap();
    let mut groups: Vec<_> =
        MAIN_BUNDLE.iter().flat_map(|source| used_groups(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src").join(source))).collect();
    assert!(groups.len() > 30);
    groups.retain(|group| !fields.contains(&format!("pub {group}:")));
    assert_eq!(groups, [""; 0]);
}
