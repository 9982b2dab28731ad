//! Joins the shared chunks into a few files.
//!
//! The splitter writes a chunk for every set of parts that share code, which makes hundreds.
//! Together they take one request and compress better. A pack is a WebAssembly module with one
//! custom section per chunk, so the browser can take it apart.

use std::{
    collections::{BTreeSet, HashMap},
    error::Error,
    fs,
    path::Path,
};

use wasm_encoder::{CustomSection, Module};

/// The packs of the pages that are opened most, with their parts as named in `on_demand!` of `app`.
/// A chunk goes into the first that needs it.
const PACKS: [(&str, &[&str]); 2] = [
    ("shared_overview.wasm", &["ensemble", "english_overview", "chinese_overview"]),
    ("shared_explorer.wasm", &["znodes", "problems", "english_pages", "chinese_pages"]),
];
const LAST_PACK: &str = "shared_others.wasm";

/// Replaces the chunks in `folder` with packs, and makes the `loader` read those. `parts` has the
/// file stems that each part needs.
pub fn pack_chunks(
    folder: &Path,
    loader: &Path,
    parts: &HashMap<String, Vec<String>>,
) -> Result<(), Box<dyn Error>> {
    let mut remaining: BTreeSet<&String> = parts.values().flatten().collect();
    let mut packs = Vec::new();
    for (file, names) in PACKS {
        let mut stems = BTreeSet::new();
        for name in names {
            let needed =
                parts.get(*name).ok_or_else(|| format!("the page has no part `{name}`"))?;
            stems.extend(needed.iter().filter(|stem| remaining.remove(stem)));
        }
        packs.push((file, stems));
    }
    packs.push((LAST_PACK, remaining));
    let mut script = fs::read_to_string(loader)?;
    for (file, stems) in packs {
        let mut pack = Module::new();
        for chunk in stems.into_iter().filter(|stem| stem.starts_with("chunk_")) {
            let call = format!(r#"fetch(new URL("./{chunk}.wasm", import.meta.url))"#);
            let start = script
                .find(&call)
                .ok_or_else(|| format!("could not find `{call}` in the splitter's loader"))?;
            script.replace_range(
                start..start + call.len(),
                &format!(r#"fetchPacked("{file}", "{chunk}")"#),
            );
            let path = folder.join(chunk).with_extension("wasm");
            pack.section(&CustomSection { name: chunk.into(), data: fs::read(&path)?.into() });
            fs::remove_file(path)?;
        }
        fs::write(folder.join(file), pack.finish())?;
    }
    Ok(fs::write(loader, script + include_str!("pack.mjs"))?)
}
