//! zkui's export: a line `PARENT=NAME=VALUE` for each leaf, with line feeds written as `\n`.

use menagerie_model::znodes::change::{ImportFileError, ZnodeInputError};
use serde_json::json;

use super::{Line, Result, at_line, tree::Tree};

pub fn read(lines: impl Iterator<Item = Result<Line>>, tree: &mut Tree) -> Result<()> {
    for line in lines {
        let Line { number, text } = line?;
        read_line(tree, text).map_err(|error| at_line(number, error))?;
    }
    Ok(())
}

fn read_line(tree: &mut Tree, line: String) -> Result<()> {
    let text = line.trim_start();
    if text.starts_with("-/") {
        return Err(ZnodeInputError::File(ImportFileError::Deletion));
    }
    let fields =
        text.split_once('=').and_then(|(parent, rest)| Some((parent, rest.split_once('=')?)));
    let (parent, (name, value)) = fields.ok_or(ZnodeInputError::File(ImportFileError::Unknown))?;
    let mut znode = json!({ "path": format!("{}/{name}", parent.trim_end_matches('/')) });
    znode["text"] = value.replace("\\n", "\n").into();
    drop(line);
    let path = tree.insert(&znode, None)?;
    tree.imply_parents(&path)
}
