//! Joins the shared chunks into a few files.
//!
//! The splitter writes a chunk for every set of parts that share code, which makes hundreds. Together they take one request and compress
//! better. A pack is a WebAssembly module with one custom section per chunk, so the browser can take it apart.

use std::{
    collections::{BTreeSet, HashMap},
    error::Error,
    fs,
    path::Path,
};

use wasm_encoder::{CustomSection, Module};

/// The parts that an ensemble's overview needs, as named in `on_demand!` of `app`.
const OVERVIEW_PARTS: [&str; 3] = ["ensemble", "english_overview", "chinese_overview"];

/// Replaces the chunks in `folder` with packs, and makes the `loader` read those. `parts` has the file stems that each part needs.
pub fn pack_chunks(folder: &Path, loader: &Path, parts: &HashMap<String, Vec<String>>) -> Result<(), Box<dyn Error>> {
    let mut overview = BTreeSet::new();
    for part in OVERVIEW_PARTS {
        overview.extend(parts.get(part).ok_or_else(|| format!("the page has no part `{part}`"))?);
    }
    let others = parts.values().flatten().filter(|stem| !overview.contains(stem)).collect();
    let mut script = fs::read_to_string(loader)?;
    for (file, stems) in [("shared_overview.wasm", overview), ("shared_others.wasm", others)] {
        let mut pack = Module::new();
        for chunk in stems.into_iter().filter(|stem| stem.starts_with("chunk_")) {
            let call = format!(r#"fetch(new URL("./{chunk}.wasm", import.meta.url))"#);
            let start = script.find(&call).ok_or_else(|| format!("could not find `{call}` in the splitter's loader"))?;
            script.replace_range(start..start + call.len(), &format!(r#"fetchPacked("{file}", "{chunk}")"#));
            let path = folder.join(chunk).with_extension("wasm");
            pack.section(&CustomSection { name: chunk.into(), data: fs::read(&path)?.into() });
            fs::remove_file(path)?;
        }
        fs::write(folder.join(file), pack.finish())?;
    }
    Ok(fs::write(loader, script + include_str!("pack.mjs"))?)
}
