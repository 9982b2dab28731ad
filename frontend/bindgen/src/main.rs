//! `menagerie-bindgen [--optimize] [--gzip] WASM FOLDER` writes the frontend's WebAssembly and
//! JavaScript to the folder, like `wasm-bindgen --target web --no-typescript`. It also splits off
//! the chunks that the browser loads lazily. `--optimize` runs `wasm-opt` on each, and `--gzip`
//! writes `.wasm.gz` files instead.
//!
//! The `wasm-bindgen` command includes a test runner with a web server and a browser driver. Its
//! library compiles in a third of the time, and the lock file keeps it at the same version as the
//! `wasm-bindgen` crate.

mod pack;

use std::{
    env,
    error::Error,
    fs::{self, File},
    io,
    path::{Path, PathBuf},
    process::Command,
};

use flate2::{Compression, write::GzEncoder};
use wasm_bindgen_cli_support::Bindgen;
use wasm_encoder::{Module, RawSection};
use wasm_split_cli_support::Options;
use wasmparser::{Parser, Payload};

/// Smaller modules aren't optimized. There are hundreds, and the start of `wasm-opt` alone can take
/// seconds.
const MIN_OPTIMIZED_BYTES: u64 = 4_096;

fn main() -> Result<(), Box<dyn Error>> {
    let mut arguments = env::args_os().skip(1).peekable();
    let should_optimize = arguments.next_if_eq("--optimize").is_some();
    let should_gzip = arguments.next_if_eq("--gzip").is_some();
    let arguments: Vec<_> = arguments.collect();
    let [wasm, folder] = arguments.as_slice() else {
        return Err("usage: menagerie-bindgen [--optimize] [--gzip] WASM FOLDER".into());
    };
    let folder = Path::new(folder);
    let output_path = |name: &str| folder.join(name);
    let main = output_path("main.wasm");
    let input = fs::read(wasm)?;
    let mut options = Options::new(&input);
    options.output_dir = folder;
    options.main_out_path = &main;
    options.main_module = "./menagerie.js";
    options.link_name = "./parts.js";
    let split = wasm_split_cli_support::transform(options)?;
    for chunk in &split.split_modules {
        fs::write(chunk, strip_names(&fs::read(chunk)?)?)?;
    }
    // The chunks import the linker's exports, so those must be kept.
    let mut bindgen = Bindgen::new();
    bindgen
        .web(true)?
        .typescript(false)
        .remove_name_section(true)
        .keep_lld_exports(true)
        .demangle(false);
    bindgen.input_path(&main).out_name("menagerie").generate(folder)?;
    fs::remove_file(&main)?;
    // The HTML shell requests the file by this name.
    fs::rename(output_path("menagerie_bg.wasm"), output_path("menagerie.wasm"))?;
    if should_optimize {
        list_modules(folder)?.iter().try_for_each(|module| optimize(module))?;
    }
    pack::pack_chunks(folder, &output_path("parts.js"), &split.prefetch_map)?;
    if should_gzip {
        list_modules(folder)?.iter().try_for_each(|module| gzip(module))?;
    }
    Ok(())
}

fn list_modules(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let mut paths =
        fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>()?;
    paths.retain(|path| path.extension().is_some_and(|extension| extension == "wasm"));
    Ok(paths)
}

fn optimize(path: &Path) -> Result<(), Box<dyn Error>> {
    if fs::metadata(path)?.len() < MIN_OPTIMIZED_BYTES {
        return Ok(());
    }
    // Inlining makes similar functions differ, so the compressed file grows although the file
    // itself shrinks.
    let flags = [
        "-Oz",
        "--skip-pass=inlining-optimizing",
        "--enable-bulk-memory",
        "--enable-nontrapping-float-to-int",
        "-o",
    ];
    let status = Command::new("wasm-opt")
        .args(flags)
        .args([path, path])
        .status()
        .map_err(|error| format!("could not run wasm-opt: {error}"))?;
    if status.success() {
        Ok(())
    } else {
        Err(format!("wasm-opt {}: {status}", path.display()).into())
    }
}

/// Replaces a file with its compressed form, as the `gzip` command does.
fn gzip(path: &Path) -> io::Result<()> {
    let mut encoder =
        GzEncoder::new(File::create(path.with_added_extension("gz"))?, Compression::default());
    io::copy(&mut File::open(path)?, &mut encoder)?;
    encoder.finish()?;
    fs::remove_file(path)
}

/// Removes the function names from a chunk.
///
/// They make up most of its size and would be read on every page load. Panics report file and line
/// without them.
fn strip_names(chunk: &[u8]) -> Result<Vec<u8>, Box<dyn Error>> {
    let mut module = Module::new();
    for payload in Parser::new(0).parse_all(chunk) {
        let payload = payload?;
        let is_name_section =
            matches!(&payload, Payload::CustomSection(section) if section.name() == "name");
        if !is_name_section && let Some((id, range)) = payload.as_section() {
            module.section(&RawSection {
                id,
                data: &chunk[usize::try_from(range.start)?..usize::try_from(range.end)?],
            });
        }
    }
    Ok(module.finish())
}
