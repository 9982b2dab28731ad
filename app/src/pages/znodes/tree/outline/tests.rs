use rand::{RngExt, SeedableRng, rngs::StdRng};

use super::*;

fn path(text: &str) -> ZnodePath {
    ZnodePath::parse(text).unwrap()
}

fn window(parent: &str, names: &[&str], offset: u32, total: u32) -> ChildrenPage {
    let child = |name: &&str| Child {
        name: (*name).to_owned(),
        num_children: Some(2),
        version: Some(0),
        ephemeral: false,
    };
    ChildrenPage {
        path: path(parent),
        children: names.iter().map(child).collect(),
        total,
        offset,
        is_listed: true,
    }
}

fn level(parent: &str, names: &[&str]) -> ChildrenPage {
    window(parent, names, 0, names.len() as u32)
}

fn shown(outline: &Outline, range: Range<u32>) -> String {
    let text = |line: Line| match line.content {
        Content::Znode(node) => node.path.to_string(),
        Content::Pending => "?".to_owned(),
        Content::Unlisted => "!".to_owned(),
    };
    outline.lines(range).into_iter().map(text).collect::<Vec<_>>().join(" ")
}

#[test]
fn branches_stay_open_until_closed_or_deleted() {
    let mut outline = Outline::new(&[level("/", &["b", "c", "d"]), level("/b", &["x"])]);
    outline.expand(&path("/d"));
    assert_eq!(shown(&outline, 0..99), "/ /b /b/x /c /d ? ?");
    outline.update(&level("/", &["a", "b", "c"]));
    assert_eq!(shown(&outline, 0..99), "/ /a /b /b/x /c");
    outline.collapse(&path("/b"));
    assert_eq!(
        ["/b", "/b/x", "/d"].map(|text| outline.may_show(&path(text))),
        [true, false, false]
    );
}

#[test]
fn large_parent_requests_only_what_is_on_screen() {
    let outline =
        Outline::new(&[level("/", &["q", "z"]), window("/q", &["m", "n"], 150_000, 300_000)]);
    assert_eq!(outline.line_of(&path("/z")), Some(300_002));
    assert_eq!(shown(&outline, 150_001..150_005), "? /q/m /q/n ?");
    assert!(outline.windows(150_002..150_004, true).is_empty());
    assert_eq!(
        outline.windows(150_002..150_004, false),
        [WindowQuery { path: "/q".into(), name: "m".into(), index: 150_000 }]
    );
    assert_eq!(
        outline.windows(299_992..300_050, true),
        [WindowQuery { path: "/q".into(), name: String::new(), index: 299_990 }]
    );
}

#[test]
fn unlisted_parent_keeps_child_that_was_opened_by_path() {
    let unlisted = ChildrenPage { is_listed: false, ..window("/q", &[], 0, 900_000) };
    let mut outline = Outline::new(&[level("/", &["q"]), unlisted.clone(), level("/q/a", &["x"])]);
    outline.update(&unlisted);
    assert_eq!(shown(&outline, 0..99), "/ /q /q/a /q/a/x !");
}

#[test]
fn search_follows_lines_and_wraps() {
    let outline = Outline::new(&[level("/", &["app", "apt", "über"]), level("/app", &["API"])]);
    assert_eq!(
        [1, 2, 3, 4].map(|from| outline.search("a", from).unwrap().to_string()),
        ["/app", "/app/API", "/apt", "/app"]
    );
    assert_eq!(outline.search("ü", 0), Some(path("/über")));
}

#[test]
fn lines_stay_ordered_and_addressable_under_any_update() {
    let mut random = StdRng::seed_from_u64(7);
    let mut outline = Outline::new(&[]);
    for _ in 0..2_000 {
        let names: Vec<&str> =
            "a b c d e f g h i j".split(' ').filter(|_| random.random_bool(0.8)).collect();
        let offset = random.random_range(0..=names.len().saturating_sub(3));
        let parent = outline
            .line(random.random_range(0..outline.height()))
            .unwrap()
            .path()
            .filter(|path| path.depth() < 3);
        let parent = parent.unwrap_or_else(ZnodePath::root);
        outline.expand(&parent);
        outline.update(&window(
            parent.as_str(),
            &names[offset..names.len().min(offset + 3)],
            offset as u32,
            names.len() as u32,
        ));

        let lines = outline.lines(0..u32::MAX);
        assert_eq!(lines.len() as u32, outline.height());
        assert!(lines.iter().filter_map(Line::path).is_sorted_by(|a, b| a < b));
        for (number, line) in (0..).zip(&lines) {
            assert!(
                line.path().is_none_or(|path| outline.line_of(&path) == Some(number)),
                "{line:?}"
            );
        }
    }
}
