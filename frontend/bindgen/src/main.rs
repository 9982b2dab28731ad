//! `menagerie-bindgen [--gzip] WASM FOLDER` writes the frontend's WebAssembly and JavaScript to the folder, like `wasm-bindgen
//! --target web --no-typescript`. It also splits off the chunks that the browser loads lazily. `--gzip` writes `.wasm.gz` files instead.
//!
//! The `wasm-bindgen` command includes a test runner with a web server and a browser driver. Its library compiles in a third of the time,
//! and the lock file keeps it at the same version as the `wasm-bindgen` crate.

use std::{
    env,
    error::Error,
    fs::{self, File},
    io,
    path::Path,
};

use flate2::{Compression, write::GzEncoder};
use wasm_bindgen_cli_support::Bindgen;
use wasm_encoder::{Module, RawSection};
use wasm_split_cli_support::Options;
use wasmparser::{Parser, Payload};

fn main() -> Result<(), Box<dyn Error>> {
    let mut arguments = env::args_os().skip(1).peekable();
    let should_gzip = arguments.next_if_eq("--gzip").is_some();
    let arguments: Vec<_> = arguments.collect();
    let [wasm, folder] = arguments.as_slice() else { return Err("usage: menagerie-bindgen [--gzip] WASM FOLDER".into()) };
    let output_path = |name: &str| Path::new(folder).join(name);
    let main = output_path("main.wasm");
    let input = fs::read(wasm)?;
    let mut options = Options::new(&input);
    options.output_dir = Path::new(folder);
    options.main_out_path = &main;
    options.main_module = "./menagerie.js";
    options.link_name = "./parts.js";
    let chunks = wasm_split_cli_support::transform(options)?.split_modules;
    for chunk in &chunks {
        fs::write(chunk, strip_names(&fs::read(chunk)?)?)?;
    }
    // The chunks import the linker's exports, so those must be kept.
    let mut bindgen = Bindgen::new();
    bindgen.web(true)?.typescript(false).remove_name_section(true).keep_lld_exports(true).demangle(false);
    bindgen.input_path(&main).out_name("menagerie").generate(folder)?;
    fs::remove_file(&main)?;
    // The HTML shell requests the file by this name.
    fs::rename(output_path("menagerie_bg.wasm"), output_path("menagerie.wasm"))?;
    if should_gzip {
        gzip(&output_path("menagerie.wasm"))?;
        chunks.iter().try_for_each(|chunk| gzip(chunk))?;
    }
    Ok(())
}

/// Replaces a file with its compressed form, as the `gzip` command does.
fn gzip(path: &Path) -> io::Result<()> {
    let mut encoder = GzEncoder::new(File::create(path.with_added_extension("gz"))?, Compression::default());
    io::copy(&mut File::open(path)?, &mut encoder)?;
    encoder.finish()?;
    fs::remove_file(path)
}

/// Removes the function names from a chunk.
///
/// They make up most of its size and would be read on every page load. Panics report file and line without them.
fn strip_names(chunk: &[u8]) -> Result<Vec<u8>, Box<dyn Error>> {
    let mut module = Module::new();
    for payload in Parser::new(0).parse_all(chunk) {
        let payload = payload?;
        let is_name_section = matches!(&payload, Payload::CustomSection(section) if section.name() == "name");
        if let Some((id, range)) = payload.as_section().filter(|_| !is_name_section) {
            module.section(&RawSection { id, data: &chunk[usize::try_from(range.start)?..usize::try_from(range.end)?] });
        }
    }
    Ok(module.finish())
}
