use std::path::Path;

use menagerie_model::VariantArray;
use menagerie_routes::Runbook;

use super::*;

fn pages() -> Vec<String> {
    Manual::iter().filter(|file| file.ends_with(".md")).map(|file| file.into_owned()).collect()
}

fn links(file: &str) -> Vec<String> {
    let markdown = read(file).unwrap_or_else(|| panic!("docs/{file} is missing"));
    let links = parse(&markdown).into_iter().filter_map(|event| match event {
        Event::Start(Tag::Link { link_type: LinkType::Email, .. }) => None,
        Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
            Some(dest_url.to_string())
        }
        _ => None,
    });
    links.collect()
}

fn anchors(markdown: &str) -> Vec<String> {
    let anchors = parse(markdown).into_iter().filter_map(|event| match event {
        Event::Start(Tag::Heading { id: Some(id), .. }) => Some(id.to_string()),
        _ => None,
    });
    anchors.collect()
}

/// Returns whether the manual has this file, and the anchor that may follow it.
fn exists(target: &str) -> bool {
    match target.split_once('#') {
        Some((file, anchor)) => {
            read(file).is_some_and(|markdown| anchors(&markdown).contains(&anchor.to_owned()))
        }
        None => Manual::get(target).is_some(),
    }
}

fn to_html(markdown: &str) -> String {
    render("a/b.md", parse(markdown))
}

#[test]
fn links_become_console_urls() {
    for (link, url) in [
        ("c.md", Some("/help/a/c")),
        ("./c.md#fix", Some("/help/a/c#fix")),
        ("../runbooks/README.md", Some("/help/runbooks")),
        ("../README.md#start", Some("/help#start")),
        ("../images/plan.png", Some("/manual/images/plan.png")),
        ("#fix", Some("#fix")),
        ("https://example.com/a.md", Some("https://example.com/a.md")),
        ("../../deploy/chart/values.yaml", None),
    ] {
        assert_eq!(rewrite_link("a/b.md", link).as_deref(), url, "{link}");
    }
}

#[test]
fn link_out_of_manual_keeps_only_its_text() {
    assert_eq!(
        to_html("[a](../../Makefile) [c](c.md)"),
        "<p>a <a rel=\"external\" href=\"/help/a/c\">c</a></p>\n"
    );
}

#[test]
fn anchors_match_github() {
    let markdown = "# Menagerie can't reach it\n## `max_mib`, in ZooKeeper 3.9\n## Fix\n## Fix\n## \
        TLS & SASL\n## 创建集群（可选）";
    assert_eq!(
        anchors(markdown),
        [
            "menagerie-cant-reach-it",
            "max_mib-in-zookeeper-39",
            "fix",
            "fix-1",
            "tls--sasl",
            "创建集群可选"
        ]
    );
}

#[test]
fn raw_html_is_shown_as_text() {
    let html = to_html("<script>a</script>\n\nfor <NAME>");
    assert!(html.contains("&lt;script&gt;") && html.contains("for &lt;NAME&gt;"), "{html}");
}

#[test]
fn table_scrolls_and_has_no_inline_style() {
    let html = to_html("| a |\n|--:|\n| 1 |");
    assert!(
        html.starts_with("<div class=\"scroll\"")
            && html.contains("<td>1</td>")
            && !html.contains("style="),
        "{html}"
    );
}

#[test]
fn contents_mark_current_page() {
    let html = contents(
        "# Summary\n\n[Introduction](README.md)\n\n# Part\n\n- [A](a.md)\n  - [B](a/b.md)\n",
        "a.md",
    );
    assert!(html.contains("<h2>Part</h2>") && !html.contains("Summary"), "{html}");
    assert!(
        html.contains("href=\"/help/a\" aria-current") && html.matches("aria-current").count() == 1,
        "{html}"
    );
}

#[test]
fn chinese_reader_gets_translation_or_note() {
    let english = page("getting-started", Language::English).unwrap();
    let chinese = page("getting-started", Language::Chinese).unwrap();
    assert!(!english.is_untranslated && !chinese.is_untranslated && english.title != chinese.title);
    assert!(page("runbooks", Language::Chinese).unwrap().is_untranslated);
}

#[test]
fn every_link_and_anchor_resolves() {
    let docs = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs");
    let mut broken = Vec::new();
    for file in pages() {
        for link in links(&file).into_iter().filter(|link| !is_absolute(link)) {
            let target = if link.starts_with('#') {
                Some(format!("{file}{link}"))
            } else {
                resolve(&file, &link)
            };
            let is_found = match target {
                Some(target) => exists(&target),
                None => docs
                    .join(&file)
                    .parent()
                    .unwrap()
                    .join(link.split('#').next().unwrap())
                    .exists(),
            };
            if !is_found {
                broken.push(format!("{file}: {link}"));
            }
        }
    }
    assert_eq!(broken, [""; 0]);
}

#[test]
fn every_page_is_in_summary() {
    let listed: Vec<_> = links(SUMMARY).iter().filter_map(|link| resolve(SUMMARY, link)).collect();
    let mut unlisted = pages();
    unlisted.retain(|file| file != SUMMARY && !file.ends_with(".zh.md") && !listed.contains(file));
    assert_eq!(unlisted, [""; 0], "add them to docs/SUMMARY.md");
}

#[test]
fn every_runbook_exists() {
    for runbook in Runbook::VARIANTS {
        assert!(exists(runbook.target()), "{runbook:?}: docs/{} is missing", runbook.target());
    }
}
