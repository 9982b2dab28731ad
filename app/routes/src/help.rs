//! The URLs of the manual. Paths of files are relative to `docs`.

use crate::Href;

/// Links to the manual's introduction.
pub fn help() -> Href {
    help_page("README.md")
}

/// Links to the page for a Markdown file, which may be followed by an anchor:
/// `runbooks/deadlines.md#a-clock-differs`.
pub fn help_page(target: &str) -> Href {
    let (file, anchor) = target.split_at(target.find('#').unwrap_or(target.len()));
    let path = format!("/help/{file}");
    let page =
        path.strip_suffix("/README.md").or_else(|| path.strip_suffix(".md")).unwrap_or(&path);
    Href(format!("{page}{anchor}"))
}

/// Links to another file of the manual, such as an image.
pub fn help_file(file: &str) -> Href {
    Href(format!("/manual/{file}"))
}
