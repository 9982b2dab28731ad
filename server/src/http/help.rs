//! The manual: the files of `docs`, embedded in the binary, and their Markdown as HTML.
//!
//! Cargo notices a change to an embedded file, but not a new file. A new page also changes
//! `SUMMARY.md`, which suffices.

use std::collections::BTreeMap;

use app::server_fns::HelpPage;
use menagerie_model::Language;
use menagerie_routes as routes;
use pulldown_cmark::{
    CowStr, Event, HeadingLevel, LinkType, Options, Parser, Tag, TagEnd, html::push_html,
};
use rust_embed::Embed;

#[derive(Embed)]
#[folder = "$CARGO_MANIFEST_DIR/../docs"]
pub(super) struct Manual;

/// The table of contents, in mdBook's format.
const SUMMARY: &str = "SUMMARY.md";

/// Replacements in the generated HTML. They match only tags, because `<` is escaped in text.
const TAGS: [(&str, &str); 4] = [
    // A full load, because the router would look for an anchor before its page has arrived.
    ("<a href=", "<a rel=\"external\" href="),
    // An element that scrolls must be reachable by keyboard.
    ("<pre>", "<pre class=\"code\" tabindex=\"0\">"),
    ("<table>", "<div class=\"scroll\" tabindex=\"0\"><table>"),
    ("</table>", "</table></div>"),
];

/// Renders the page at `path` below `/help`, in `language` if it has been translated.
pub(super) fn page(path: &str, language: Language) -> Option<HelpPage> {
    let index = if path.is_empty() { "README.md".to_owned() } else { format!("{path}/README.md") };
    let file =
        [format!("{path}.md"), index].into_iter().find(|file| Manual::get(file).is_some())?;
    let translation = match language {
        Language::English => None,
        Language::Chinese => {
            read(&format!("{}.zh.md", file.trim_end_matches(".md").trim_end_matches(".zh")))
        }
    };
    let is_untranslated = language != Language::English && translation.is_none();
    let markdown = translation.or_else(|| read(&file))?;
    let events = parse(&markdown);
    let title = heading_text(&events);
    let contents = contents(&read(SUMMARY).unwrap_or_default(), &file);
    Some(HelpPage { title, html: render(&file, events), contents, is_untranslated })
}

fn read(file: &str) -> Option<String> {
    Manual::get(file).map(|file| String::from_utf8_lossy(&file.data).into_owned())
}

/// Parses Markdown, and gives each heading its anchor.
fn parse(markdown: &str) -> Vec<Event<'_>> {
    let mut events: Vec<_> =
        Parser::new_ext(markdown, Options::ENABLE_TABLES | Options::ENABLE_STRIKETHROUGH).collect();
    let mut counts = BTreeMap::<String, u32>::new();
    let mut rest = events.as_mut_slice();
    while let [event, following @ ..] = rest {
        if let Event::Start(Tag::Heading { id, .. }) = event {
            let name = anchor(&heading_text(following));
            let count = counts.entry(name.clone()).or_default();
            let unique = if *count == 0 { name } else { format!("{name}-{count}") };
            *id = Some(CowStr::from(unique));
            *count += 1;
        }
        rest = following;
    }
    events
}

/// Returns the text up to the end of the first heading.
fn heading_text(events: &[Event<'_>]) -> String {
    let mut heading = String::new();
    for event in events {
        match event {
            Event::End(TagEnd::Heading(_)) => break,
            Event::Text(text) | Event::Code(text) => heading.push_str(text),
            _ => {}
        }
    }
    heading
}

/// Derives a heading's anchor as GitHub and mdBook do.
fn anchor(heading: &str) -> String {
    heading
        .to_lowercase()
        .replace(' ', "-")
        .chars()
        .filter(|letter| letter.is_alphanumeric() || matches!(letter, '-' | '_'))
        .collect()
}

/// Renders the events of `file`. Raw HTML becomes text, and so does a link to a file outside the
/// manual.
fn render(file: &str, events: Vec<Event<'_>>) -> String {
    let mut is_link_dropped = false;
    let mut kept = Vec::new();
    for mut event in events {
        match &mut event {
            Event::Start(Tag::Link { link_type: LinkType::Email, .. }) => {}
            Event::Start(Tag::Link { dest_url, .. }) => {
                let Some(url) = rewrite_link(file, dest_url) else {
                    is_link_dropped = true;
                    continue;
                };
                *dest_url = url.into();
            }
            Event::End(TagEnd::Link) if is_link_dropped => {
                is_link_dropped = false;
                continue;
            }
            Event::Start(Tag::Image { dest_url, .. }) => {
                *dest_url = rewrite_link(file, dest_url).unwrap_or_default().into()
            }
            // An alignment would become a `style` attribute, which the Content-Security-Policy
            // forbids.
            Event::Start(Tag::Table(alignments)) => alignments.clear(),
            _ => {}
        }
        kept.push(match event {
            Event::Html(text) | Event::InlineHtml(text) => Event::Text(text),
            other => other,
        });
    }
    let mut html = String::new();
    push_html(&mut html, kept.into_iter());
    TAGS.into_iter().fold(html, |html, (tag, replacement)| html.replace(tag, replacement))
}

/// Renders the table of contents, and marks the entry of the file `current`.
fn contents(summary: &str, current: &str) -> String {
    // mdBook ignores the title. The titles of parts rank below that of the page.
    let summary = summary.strip_prefix("# Summary\n").unwrap_or(summary);
    let events = Parser::new(summary).map(|event| match event {
        Event::Start(Tag::Heading { id, classes, attrs, .. }) => {
            Event::Start(Tag::Heading { level: HeadingLevel::H2, id, classes, attrs })
        }
        Event::End(TagEnd::Heading(_)) => Event::End(TagEnd::Heading(HeadingLevel::H2)),
        other => other,
    });
    let href = format!("href=\"{}\"", routes::help_page(current));
    render(SUMMARY, events.collect()).replace(&href, &format!("{href} aria-current=\"page\""))
}

/// Returns the URL for a link in `file`, or `None` if it leads to a file outside the manual.
fn rewrite_link(file: &str, link: &str) -> Option<String> {
    if link.starts_with('#') || is_absolute(link) {
        return Some(link.to_owned());
    }
    let target = resolve(file, link)?;
    let is_page = target.ends_with(".md") || target.contains(".md#");
    let href = if is_page { routes::help_page(&target) } else { routes::help_file(&target) };
    Some(href.to_string())
}

fn is_absolute(link: &str) -> bool {
    ["https://", "http://", "mailto:"].into_iter().any(|scheme| link.starts_with(scheme))
}

/// Makes a link in `file` relative to the manual's root. Returns `None` if it leaves the manual.
fn resolve(file: &str, link: &str) -> Option<String> {
    let mut segments: Vec<_> = file.split('/').collect();
    segments.pop();
    for segment in link.split('/') {
        match segment {
            "." => {}
            ".." => {
                segments.pop()?;
            }
            name => segments.push(name),
        }
    }
    Some(segments.join("/"))
}

#[cfg(test)]
mod tests;
