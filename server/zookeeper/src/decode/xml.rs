//! Indents XML. Tags and text are sliced from the source, so no entity is expanded and nothing is
//! fetched.

use quick_xml::{Reader, events::Event};

use super::lines::Lines;
use crate::decode::as_text;

const MAX_INDENT_LEVELS: usize = 32;

/// Renders one line per element, if the document has a single root and all tags match.
pub fn decode(_: &str, bytes: &[u8]) -> Option<String> {
    let source = as_text(bytes)
        .map(|text| text.trim_start_matches('\u{feff}').trim())
        .filter(|text| text.starts_with('<'))?;
    let mut reader = Reader::from_str(source);
    let mut lines = Lines::default();
    let mut depth = 0_usize;
    let mut roots = 0;
    let mut text_start = 0;
    // Hold back each start tag, so that an element that contains only text stays on one line.
    let mut pending_tag = None;
    loop {
        let from = usize::try_from(reader.buffer_position()).ok()?;
        let event = reader.read_event().ok()?;
        let to = usize::try_from(reader.buffer_position()).ok()?;
        if matches!(event, Event::Text(_) | Event::GeneralRef(_) | Event::CData(_)) {
            continue;
        }
        let text = source.get(text_start..from)?;
        let tag = source.get(from..to)?;
        (depth > 0 || text.trim().is_empty()).then_some(())?;
        text_start = to;
        if let Some(start) = pending_tag.take() {
            if matches!(event, Event::End(_)) {
                depth -= 1;
                add(&mut lines, depth, source.get(start..to)?);
                continue;
            }
            add(&mut lines, depth - 1, source.get(start..from - text.len())?);
        }
        add(&mut lines, depth, text.trim());
        if let Event::Start(element) | Event::Empty(element) = &event {
            tag.strip_prefix('<')?
                .strip_prefix(|first: char| first.is_alphabetic() || first == '_')?;
            element
                .attributes()
                .with_checks(false)
                .all(|attribute| attribute.is_ok())
                .then_some(())?;
            roots += usize::from(depth == 0);
        }
        match event {
            Event::Start(_) => {
                pending_tag = Some(from);
                depth += 1;
            }
            Event::End(_) => {
                depth = depth.checked_sub(1)?;
                add(&mut lines, depth, tag);
            }
            Event::Eof if depth == 0 && roots == 1 => return lines.into_text(true),
            Event::Eof => return None,
            _ => add(&mut lines, depth, tag),
        }
    }
}

fn add(lines: &mut Lines, depth: usize, text: &str) {
    if !text.is_empty() {
        lines.add(depth.min(MAX_INDENT_LEVELS), format_args!("{text}"));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Written by Java 17.
    #[test]
    fn elements_are_indented() {
        let text = decode("/a", include_bytes!("fixtures/java.xml")).unwrap();
        assert!(
            text.ends_with(
                "?>\n<config>\n  <!--limits-->\n  <query name=\"q\">a &lt; \
                 b</query>\n  <cache/>\n</config>\n"
            ),
            "{text}"
        );
    }

    #[test]
    fn entities_and_mixed_content_are_preserved() {
        let text = decode(
            "/a",
            "\u{feff}<!DOCTYPE a [<!ENTITY e \"x\">]><a>ü &e; <b> <![CDATA[<c>]]></b>\n end</a>"
                .as_bytes(),
        );
        assert_eq!(
            text.as_deref(),
            Some(
                "<!DOCTYPE a [<!ENTITY e \"x\">]>\n<a>\n  ü &e;\n  <b> <![CDATA[<c>]]></b>\n  end\n\
                 </a>\n"
            )
        );
    }

    #[test]
    fn malformed_xml_is_not_decoded() {
        for other in [
            "<none>",
            "<a></b>",
            "<a/><b/>",
            "<a/>b",
            "</a>",
            "<a b/>",
            "<1/>",
            "<!-- a -->",
            "a<b/>",
            "",
        ] {
            assert_eq!(decode("/a", other.as_bytes()), None, "{other}");
        }
    }
}
