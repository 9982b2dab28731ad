//! Formats and checks the generated pages of `docs/reference`. The unit tests that generate them
//! include this file by its path.

use std::{env, fs, path::Path};

/// Fails if the page has another text. With `UPDATE_REFERENCE` set, rewrites it instead.
pub fn assert_current(file: &str, text: &str) {
    let mut folders = Path::new(env!("CARGO_MANIFEST_DIR"))
        .ancestors()
        .map(|folder| folder.join("docs/reference"));
    let path = folders.find(|folder| folder.is_dir()).unwrap().join(file);
    if fs::read_to_string(&path).unwrap() != text {
        assert!(
            env::var_os("UPDATE_REFERENCE").is_some(),
            "docs/reference/{file} is stale: run `make reference`"
        );
        fs::write(path, text).unwrap();
    }
}

/// Formats a table, after an empty line. Empty if there are no rows.
pub fn table<const N: usize>(
    header: [&str; N],
    rows: impl IntoIterator<Item = [String; N]>,
) -> String {
    let line = |cells: [String; N]| {
        format!(
            "| {} |\n",
            cells.map(|cell| escape(&cell).replace('|', "\\|").replace('\n', " ")).join(" | ")
        )
    };
    let body: String = rows.into_iter().map(line).collect();
    if body.is_empty() {
        body
    } else {
        format!("\n| {} |\n|{}\n{body}", header.join(" | "), "---|".repeat(N))
    }
}

/// Formats a code span. Empty text stays empty.
pub fn code(text: &str) -> String {
    if text.is_empty() { String::new() } else { format!("`{text}`") }
}

/// Escapes what Markdown would take for HTML or emphasis, outside code spans.
pub fn escape(text: &str) -> String {
    let is_code = [false, true].into_iter().cycle();
    let parts = text.split('`').zip(is_code).map(|(part, is_code)| {
        if is_code { part.to_owned() } else { part.replace('<', "\\<").replace('*', "\\*") }
    });
    parts.collect::<Vec<_>>().join("`")
}
