//! Scans the sources of the fleet page and the overview to check that they use only the messages
//! that are downloaded for them.

use std::{fs, path::Path};

/// The sources of the fleet page, the layout and their components.
const MAIN_BUNDLE: [&str; 12] = [
    "layout.rs",
    "layout",
    "pages/fleet/list.rs",
    "pages/fleet/list",
    "pages/not_found.rs",
    "components/checklist.rs",
    "components/forbidden.rs",
    "components/operation_chip.rs",
    "components/page_title.rs",
    "components/quorum_bar.rs",
    "state",
    "ui",
];
/// The sources of an ensemble's frame and overview, and their further components.
const OVERVIEW: [&str; 11] = [
    "pages/ensemble/overview.rs",
    "pages/ensemble/overview",
    "components/ensemble_title.rs",
    "components/log_line.rs",
    "components/member_cards.rs",
    "components/member_name.rs",
    "components/operation_state.rs",
    "components/overview_charts.rs",
    "components/remedies.rs",
    "components/verdict.rs",
    "components/zxid.rs",
];
/// Files that first check that the other messages have loaded, or use them only on the server.
const EXEMPT: [&str; 3] = ["layout/breadcrumbs.rs", "ui/problem.rs", "state/url.rs"];

fn used_groups(path: &Path) -> Vec<String> {
    if path.is_dir() {
        return fs::read_dir(path)
            .unwrap()
            .flat_map(|entry| used_groups(&entry.unwrap().path()))
            .collect();
    }
    let text = fs::read_to_string(path).unwrap();
    let group = |rest: &str| {
        rest.trim_start()
            .trim_start_matches('.')
            .chars()
            .take_while(|c| c.is_alphanumeric() || *c == '_')
            .collect()
    };
    if EXEMPT.iter().any(|exempt| path.ends_with(exempt)) {
        return Vec::new();
    }
    text.split("messages()").skip(1).map(group).collect()
}

/// Returns the groups that the sources use, but none of these structs of the catalogue has.
fn groups_outside(sources: &[&str], structs: &[&str]) -> Vec<String> {
    let fields_of = |name: &&str| {
        let (_, rest) = include_str!("../../i18n/src/lib.rs")
            .split_once(&format!("pub struct {name} {{"))
            .unwrap();
        rest.split_once('}').unwrap().0
    };
    let fields: String = structs.iter().map(fields_of).collect();
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    let mut groups: Vec<_> =
        sources.iter().flat_map(|source| used_groups(&root.join(source))).collect();
    assert!(groups.len() > 30);
    groups.retain(|group| !fields.contains(&format!("pub {group}:")));
    groups
}

#[test]
fn fleet_page_uses_only_bundled_messages() {
    assert_eq!(groups_outside(&MAIN_BUNDLE, &["Messages"]), [""; 0]);
}

#[test]
fn overview_uses_only_its_own_and_bundled_messages() {
    assert_eq!(groups_outside(&OVERVIEW, &["Messages", "OverviewMessages"]), [""; 0]);
}
