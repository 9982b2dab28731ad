//! Puts data into the editor's form, so that saving it unchanged writes the same bytes.

use menagerie_model::znodes::change::MAX_MERGE_BYTES;
use menagerie_view::znodes::change::{
    conflict::Conflict,
    form::{InputFormat, ZnodeForm},
};
use menagerie_zookeeper::decode;

/// Longer data can only be replaced by a file.
const MAX_EDITABLE_BYTES: usize = 64 * 1024;
/// The same for the explorer's editor. As hex, it still fits into the fields of a form.
const MAX_EXACT_BYTES: usize = 1 << 20;

pub fn fill(form: &mut ZnodeForm, data: Option<&[u8]>) {
    let is_exact = form.is_exact();
    let (encoding, text) = encode(data, is_exact);
    form.format = encoding.into();
    if !is_exact {
        form.line_endings = if text.contains('\r') { "crlf".into() } else { String::new() };
        form.original.clone_from(&text);
    }
    form.data = text;
}

/// Returns the name of the format that suits the data, and the data in that format.
fn encode(data: Option<&[u8]>, is_exact: bool) -> (&'static str, String) {
    let Some(bytes) = data else { return (InputFormat::Null.into_str(), String::new()) };
    if bytes.len() > MAX_EXACT_BYTES {
        return (ZnodeForm::FILE_ONLY, String::new());
    }
    let text = if is_exact { decode::as_text(bytes) } else { as_text(bytes) };
    match text {
        Some(text) if decode::is_json(text) => (InputFormat::Json.into_str(), text.to_owned()),
        Some(text) => (InputFormat::Text.into_str(), text.to_owned()),
        None if is_exact || bytes.len() * 3 <= MAX_EDITABLE_BYTES => {
            (InputFormat::Hex.into_str(), to_hex(bytes))
        }
        None => (ZnodeForm::FILE_ONLY, String::new()),
    }
}

fn to_hex(bytes: &[u8]) -> String {
    bytes.chunks(16).map(|line| hex::encode(line) + "\n").collect()
}

/// Merges an exact form with the `current` data, which becomes its `original`. The explorer
/// computes the diffs itself.
pub fn exact_conflict(form: &mut ZnodeForm, version: i32, current: &[u8]) -> Conflict {
    let text = if form.format() == InputFormat::Hex { None } else { decode::as_text(current) };
    let is_small = form.original.len().max(form.data.len()).max(current.len()) <= MAX_MERGE_BYTES;
    let merged = match text {
        Some(text) if is_small && !form.original.is_empty() => {
            diffy::merge(&form.original, &form.data, text).ok()
        }
        _ => None,
    };
    form.original = match text {
        Some(text) => text.to_owned(),
        None => to_hex(current),
    };
    Conflict { version, theirs: Vec::new(), ours: Vec::new(), merged }
}

/// Returns the data as text if a text area can hold it. Browsers normalise line endings, so these
/// must already be uniform.
pub fn as_text(bytes: &[u8]) -> Option<&str> {
    let text = decode::as_text(bytes).filter(|text| text.len() <= MAX_EDITABLE_BYTES)?;
    let [returns, feeds, pairs] = ["\r", "\n", "\r\n"].map(|end| text.matches(end).count());
    let is_uniform = returns == 0 || (returns == pairs && feeds == pairs);
    is_uniform.then_some(text)
}

#[cfg(test)]
mod tests {
    use menagerie_view::znodes::change::{ZnodeChange, action::ZnodeAction};

    use super::*;

    fn save_unchanged(data: Option<&[u8]>) -> Option<ZnodeChange> {
        let mut form = ZnodeForm { path: "/a".into(), version: "0".into(), ..ZnodeForm::default() };
        fill(&mut form, data);
        form.data = form.data.replace("\r\n", "\n").replace('\r', "\n").replace('\n', "\r\n");
        form.to_change(ZnodeAction::Write, None).ok()
    }

    #[test]
    fn unchanged_save_writes_the_same_bytes() {
        let parts: [&[u8]; 9] =
            [b"", b"\n", b"\r", b"\r\n", b" 2", b"{}", b"\xff", b"\0", "\u{feff}".as_bytes()];
        let combine = |number: usize| {
            [0, 1, 2, 3]
                .map(|position| parts[number / parts.len().pow(position) % parts.len()])
                .concat()
        };
        for data in (0..parts.len().pow(4)).map(combine).map(Some).chain([None]) {
            assert!(
                matches!(
                    save_unchanged(data.as_deref()),
                    Some(ZnodeChange::Write { data: saved, .. }) if saved == data
                ),
                "{data:?}"
            );
        }
    }

    fn exact_form(data: Option<&[u8]>) -> ZnodeForm {
        let mut form = ZnodeForm {
            path: "/a".into(),
            version: "0".into(),
            line_endings: ZnodeForm::EXACT.into(),
            ..ZnodeForm::default()
        };
        fill(&mut form, data);
        form
    }

    #[test]
    fn exact_form_writes_the_same_bytes() {
        let parts: [&[u8]; 8] =
            [b"", b"\n", b"\r", b" 2", b"{}", b"\xff", b"\0", "\u{feff}".as_bytes()];
        let combine = |number: usize| {
            [0, 1, 2, 3]
                .map(|position| parts[number / parts.len().pow(position) % parts.len()])
                .concat()
        };
        for data in (0..parts.len().pow(4))
            .map(combine)
            .chain([vec![b'a'; 70_000], vec![0; 30_000]])
            .map(Some)
            .chain([None])
        {
            let change = exact_form(data.as_deref()).to_change(ZnodeAction::Write, None);
            assert!(
                matches!(change, Ok(ZnodeChange::Write { data: saved, .. }) if saved == data),
                "{data:?}"
            );
        }
        assert!(exact_form(Some(&vec![b'a'; MAX_EXACT_BYTES + 1])).needs_file());
    }

    #[test]
    fn exact_merge_keeps_mixed_line_ends() {
        let mut form =
            ZnodeForm { original: "a\r\nb\nc\nd\r".into(), ..exact_form(Some(b"A\r\nb\nc\nd\r")) };
        assert_eq!(
            exact_conflict(&mut form, 1, b"a\r\nb\nc\nD\r").merged.as_deref(),
            Some("A\r\nb\nc\nD\r")
        );
        assert_eq!(exact_conflict(&mut form, 2, b"\xff").merged, None);
        assert_eq!(form.original, "ff\n");
    }

    #[test]
    fn oversized_data_is_not_saved_as_empty() {
        for data in [vec![b'a'; 70_000], vec![0; 30_000]] {
            assert_eq!(save_unchanged(Some(&data)), None);
        }
    }
}
