//! zkui's export: a line `PARENT=NAME=VALUE` for each leaf, with line feeds written as `\n`.

use menagerie_model::znodes::{
    ZnodePath,
    change::{ImportFileError, ZnodeInputError},
};
use serde_json::json;

use super::{Line, Result, Tree, at_line, too_large};

/// Limit on the total length of implied parent paths. One long line can imply hundreds of them.
const MAX_PARENT_BYTES: usize = 8 << 20;

pub fn read(lines: impl Iterator<Item = Result<Line>>) -> Result<Tree> {
    let mut tree = Tree::default();
    for line in lines {
        let line = line?;
        read_line(&mut tree, line.text.trim_start())
            .map_err(|error| at_line(line.number, error))?;
    }
    let mut missing: Vec<ZnodePath> = tree.0.keys().filter_map(ZnodePath::parent).collect();
    let mut bytes = 0;
    while let Some(parent) = missing.pop() {
        if parent != ZnodePath::root() && !tree.0.contains_key(&parent) {
            bytes += parent.as_str().len();
            if bytes > MAX_PARENT_BYTES {
                return Err(too_large(MAX_PARENT_BYTES as u64));
            }
            missing.extend(parent.parent());
            // The file says nothing about a parent's data, so an existing one keeps it.
            tree.insert(json!({ "path": parent, "keepData": true }))?;
        }
    }
    Ok(tree)
}

fn read_line(tree: &mut Tree, text: &str) -> Result<()> {
    if text.starts_with("-/") {
        return Err(ZnodeInputError::File(ImportFileError::Deletion));
    }
    let fields =
        text.split_once('=').and_then(|(parent, rest)| Some((parent, rest.split_once('=')?)));
    let (parent, (name, value)) = fields.ok_or(ZnodeInputError::File(ImportFileError::Unknown))?;
    tree.insert(json!({
        "path": format!("{}/{name}", parent.trim_end_matches('/')),
        "text": value.replace("\\n", "\n"),
    }))
}
