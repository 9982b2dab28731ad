//! The text of a `<textarea>`.

/// Prepares text as the child of a `<textarea>`, so that the browser shows exactly this text.
///
/// On the server, tachys 0.2 writes these children without escaping them, and the HTML parser drops
/// a leading line break. In the browser they become a text node, to which neither applies.
pub fn textarea_text(text: &str) -> String {
    if !cfg!(feature = "ssr") {
        return text.to_owned();
    }
    let padding = if text.starts_with(['\n', '\r']) { "\n" } else { "" };
    format!("{padding}{}", text.replace('&', "&amp;").replace('<', "&lt;"))
}
