//! Locates or builds the frontend bundle that is embedded in the binary.
//!
//! `MENAGERIE_PAGE` names a directory with `menagerie.js`, `menagerie.wasm` and their compressed variants, as built by `frontend/build.sh`.
//! If it is unset, a release build compiles the bundle itself, which `cargo install` needs. If the wasm target isn't installed, the bundle
//! is left out; the pages work without it. Development builds read it from `site_root`.

#![expect(clippy::disallowed_methods, reason = "cargo configures build scripts through the environment")]

use std::{
    env,
    error::Error,
    ffi::OsStr,
    fs,
    path::{Path, PathBuf},
    process::Command,
};

const TARGET: &str = "wasm32-unknown-unknown";

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo:rerun-if-env-changed=MENAGERIE_PAGE");
    println!("cargo:rerun-if-changed=build.rs");
    let out = PathBuf::from(env::var("OUT_DIR")?);
    let page = match env::var_os("MENAGERIE_PAGE") {
        Some(made) => made.into(),
        None if env::var("PROFILE")? == "release" && has_target()? => build(&out)?,
        None => out.join("none"),
    };
    if page.exists() {
        check_erasure(&page)?;
        println!("cargo:rerun-if-changed={}", page.display());
    }
    println!("cargo:rustc-env=MENAGERIE_PAGE_INSIDE={}", page.display());
    Ok(())
}

fn server_erases_components() -> bool {
    env::var_os("CARGO_CFG_ERASE_COMPONENTS").is_some()
}

/// Rejects a bundle that couldn't hydrate what this server renders. A bundle with erased components exports a marker
/// (`frontend/src/lib.rs`).
fn check_erasure(page: &Path) -> Result<(), Box<dyn Error>> {
    let script = page.join("menagerie.js");
    let text = fs::read_to_string(&script).map_err(|error| format!("could not read {}: {error}", script.display()))?;
    if text.contains("erases_components") == server_erases_components() {
        return Ok(());
    }
    Err(format!("the page in {} and the server differ in `--cfg erase_components`: build both with the same RUSTFLAGS", page.display())
        .into())
}

/// Returns whether the standard library for the wasm target is installed.
fn has_target() -> Result<bool, Box<dyn Error>> {
    let said = Command::new(env::var_os("RUSTC").ok_or("no RUSTC")?).args(["--print", "target-libdir", "--target", TARGET]).output()?;
    Ok(said.status.success() && Path::new(String::from_utf8(said.stdout)?.trim()).exists())
}

/// Builds the wasm and its JavaScript with a nested cargo. Uses a separate target directory, because the outer cargo locks the main one.
fn build(out: &Path) -> Result<PathBuf, Box<dyn Error>> {
    let workspace = PathBuf::from(env::var("CARGO_MANIFEST_DIR")?).join("..");
    for part in ["app", "frontend/src", "Cargo.lock"] {
        println!("cargo:rerun-if-changed={}", workspace.join(part).display());
    }
    let (target, page) = (out.join("target"), out.join("page"));
    let cargo = |flags: &str, arguments: &[&str], last: &[&OsStr]| -> Result<(), Box<dyn Error>> {
        let mut cargo = Command::new(env::var_os("CARGO").ok_or("no CARGO")?);
        // The server's compiler flags must not apply to the frontend.
        cargo.env_remove("CARGO_ENCODED_RUSTFLAGS").env("RUSTFLAGS", flags).env("CARGO_TARGET_DIR", &target).current_dir(&workspace);
        let ended = cargo.args(arguments).args(last).status()?;
        if ended.success() { Ok(()) } else { Err(format!("cargo {}: {ended}", arguments.join(" ")).into()) }
    };
    let erasure = if server_erases_components() { " --cfg erase_components" } else { "" };
    // Code splitting needs the relocations to see what each function refers to.
    cargo(
        &format!("-C link-arg=--emit-relocs{erasure}"),
        &["build", "--locked", "-p", "frontend", "--lib", "--target", TARGET, "--profile", "wasm-release"],
        &[],
    )?;
    let wasm = target.join(TARGET).join("wasm-release/frontend.wasm");
    cargo("", &["run", "--locked", "--release", "-p", "menagerie-bindgen", "--"], &[wasm.as_os_str(), page.as_os_str()])?;
    Ok(page)
}
