//! Puts data into the editor's form, so that saving it unchanged writes the same bytes.

use menagerie_model::znode::change::{InputFormat, ZnodeForm};
use menagerie_zookeeper::decode;

/// Longer data can only be replaced by a file.
const MAX_EDITABLE_BYTES: usize = 64 * 1024;

pub fn fill(form: &mut ZnodeForm, data: Option<&[u8]>) {
    let (encoding, text) = match data.map(|bytes| (bytes, as_text(bytes))) {
        None => (InputFormat::Null.key(), String::new()),
        Some((_, Some(text))) if decode::is_json(text) => (InputFormat::Json.key(), text.to_owned()),
        Some((_, Some(text))) => (InputFormat::Text.key(), text.to_owned()),
        Some((bytes, None)) if bytes.len() * 3 <= MAX_EDITABLE_BYTES => {
            (InputFormat::Hex.key(), bytes.chunks(16).map(|line| hex::encode(line) + "\n").collect())
        }
        Some(_) => (ZnodeForm::FILE_ONLY, String::new()),
    };
    form.format = encoding.into();
    form.line_endings = if text.contains('\r') { "crlf".into() } else { String::new() };
    form.original.clone_from(&text);
    form.data = text;
}

/// Returns the data as text if a text area can hold it. Browsers normalise line endings, so these must already be uniform.
pub fn as_text(bytes: &[u8]) -> Option<&str> {
    let text = decode::as_text(bytes).filter(|text| text.len() <= MAX_EDITABLE_BYTES)?;
    let [returns, feeds, pairs] = ["\r", "\n", "\r\n"].map(|end| text.matches(end).count());
    (returns == 0 || (returns == pairs && feeds == pairs)).then_some(text)
}

#[cfg(test)]
mod tests {
    use menagerie_model::znode::change::{ZnodeAction, ZnodeChange};

    use super::*;

    fn save_unchanged(data: Option<&[u8]>) -> Option<ZnodeChange> {
        let mut form = ZnodeForm { path: "/a".into(), version: "0".into(), ..ZnodeForm::default() };
        fill(&mut form, data);
        form.data = form.data.replace("\r\n", "\n").replace('\r', "\n").replace('\n', "\r\n");
        form.to_change(ZnodeAction::Write, None).ok()
    }

    #[test]
    fn unchanged_save_writes_the_same_bytes() {
        let parts: [&[u8]; 9] = [b"", b"\n", b"\r", b"\r\n", b" 2", b"{}", b"\xff", b"\0", "\u{feff}".as_bytes()];
        let combine = |number: usize| [0, 1, 2, 3].map(|position| parts[number / parts.len().pow(position) % parts.len()]).concat();
        for data in (0..parts.len().pow(4)).map(combine).map(Some).chain([None]) {
            assert!(matches!(save_unchanged(data.as_deref()), Some(ZnodeChange::Write { data: saved, .. }) if saved == data), "{data:?}");
        }
    }

    #[test]
    fn oversized_data_is_not_saved_as_empty() {
        for data in [vec![b'a'; 70_000], vec![0; 30_000]] {
            assert_eq!(save_unchanged(Some(&data)), None);
        }
    }
}
