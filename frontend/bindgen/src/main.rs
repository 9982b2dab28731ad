//! `menagerie-bindgen WASM FOLDER`: writes the page's program and its JavaScript into the folder, as `wasm-bindgen --target web --no-typescript` does, and
//! beside it the parts that a browser fetches only when it needs them (`app/src/pages/apart.rs`).
//! That command brings a test runner with a web server and a driver for browsers along; the library behind it compiles in a third of the time,
//! and the lock file holds it at the version of the crate.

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
    // The parts ask for what the linker exported.
    let mut bindgen = Bindgen::new();
    bindgen.web(true)?.typescript(false).remove_name_section(true).keep_lld_exports(true).demangle(false);
    bindgen.input_path(&main).out_name("menagerie").generate(folder)?;
    fs::remove_file(&main)?;
    // The name by which the page's shell asks for it.
    fs::rename(named("menagerie_bg.wasm"), named("menagerie.wasm"))?;
    Ok(())
}

/// A part without the names of its functions, which are most of it, and which every page that is opened would read: a panic says file and line without them.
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
