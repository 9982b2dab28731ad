//! `menagerie-bindgen WASM FOLDER` writes the frontend's WebAssembly and JavaScript to the folder, like `wasm-bindgen --target web
//! --no-typescript`. It also splits off the chunks that the browser loads lazily.
//!
//! The `wasm-bindgen` command includes a test runner with a web server and a browser driver. Its library compiles in a third of the time,
//! and the lock file keeps it at the same version as the `wasm-bindgen` crate.

use std::{env, error::Error, fs, path::Path};

use wasm_bindgen_cli_support::Bindgen;
use wasm_encoder::{Module, RawSection};
use wasm_split_cli_support::Options;
use wasmparser::{Parser, Payload};

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<_> = env::args_os().skip(1).collect();
    let [wasm, folder] = arguments.as_slice() else { return Err("usage: menagerie-bindgen WASM FOLDER".into()) };
    let named = |name: &str| Path::new(folder).join(name);
    let main = named("main.wasm");
    let program = fs::read(wasm)?;
    let mut parts = Options::new(&program);
    parts.output_dir = Path::new(folder);
    parts.main_out_path = &main;
    parts.main_module = "./menagerie.js";
    parts.link_name = "./parts.js";
    for part in wasm_split_cli_support::transform(parts)?.split_modules {
        fs::write(&part, nameless(&fs::read(&part)?)?)?;
    }
    // The chunks import the linker's exports, so those must be kept.
    let mut bindgen = Bindgen::new();
    bindgen.web(true)?.typescript(false).remove_name_section(true).keep_lld_exports(true).demangle(false);
    bindgen.input_path(&main).out_name("menagerie").generate(folder)?;
    fs::remove_file(&main)?;
    // The HTML shell requests the file by this name.
    fs::rename(named("menagerie_bg.wasm"), named("menagerie.wasm"))?;
    Ok(())
}

/// Removes the function names from a chunk.
///
/// They make up most of its size and would be read on every page load. Panics report file and line without them.
fn nameless(part: &[u8]) -> Result<Vec<u8>, Box<dyn Error>> {
    let mut module = Module::new();
    for payload in Parser::new(0).parse_all(part) {
        let payload = payload?;
        let is_names = matches!(&payload, Payload::CustomSection(section) if section.name() == "name");
        if let Some((id, range)) = payload.as_section().filter(|_| !is_names) {
            module.section(&RawSection { id, data: &part[usize::try_from(range.start)?..usize::try_from(range.end)?] });
        }
    }
    Ok(module.finish())
}
