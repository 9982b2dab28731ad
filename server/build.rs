//! Locates or builds the frontend bundle that is embedded in the binary.
//!
//! `MENAGERIE_PAGE` names a directory with `menagerie.js`, `menagerie.wasm` and their compressed
//! variants, as built by `frontend/build.sh`. If it is unset, a release build compiles the bundle
//! itself, which `cargo install` needs. If the wasm target isn't installed, the bundle is left out;
//! the pages work without it. Development builds read it from `site_root`.

#![expect(
    clippy::disallowed_methods,
    reason = "cargo configures build scripts through the environment"
)]

use std::{
    env,
    error::Error,
    ffi::OsStr,
    fs,
    path::{Path, PathBuf},
    process::Command,
};

const WASM_TARGET: &str = "wasm32-unknown-unknown";

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo:rerun-if-env-changed=MENAGERIE_PAGE");
    println!("cargo:rerun-if-changed=build.rs");
    let out_dir = PathBuf::from(env::var("OUT_DIR")?);
    let bundle = match env::var_os("MENAGERIE_PAGE") {
        Some(prebuilt) => prebuilt.into(),
        None if env::var("PROFILE")? == "release" && has_wasm_target()? => build_bundle(&out_dir)?,
        None => out_dir.join("none"),
    };
    if bundle.exists() {
        check_erasure(&bundle)?;
    }
    // A bundle that this script has written is newer than the script's start, so watching it would
    // repeat every build.
    if bundle.exists() && !bundle.starts_with(&out_dir) {
        println!("cargo:rerun-if-changed={}", bundle.display());
    }
    println!("cargo:rustc-env=MENAGERIE_PAGE_INSIDE={}", bundle.display());
    Ok(())
}

fn server_erases_components() -> bool {
    env::var_os("CARGO_CFG_ERASE_COMPONENTS").is_some()
}

/// Rejects a bundle that couldn't hydrate what this server renders. A bundle with erased components
/// exports a marker (`frontend/src/lib.rs`).
fn check_erasure(bundle: &Path) -> Result<(), Box<dyn Error>> {
    let script = bundle.join("menagerie.js");
    let text = fs::read_to_string(&script)
        .map_err(|error| format!("could not read {}: {error}", script.display()))?;
    if text.contains("erases_components") == server_erases_components() {
        return Ok(());
    }
    Err(format!(
        "the page in {} and the server differ in `--cfg erase_components`: build both with \
         the same RUSTFLAGS",
        bundle.display()
    )
    .into())
}

/// Returns whether the standard library for the wasm target is installed.
fn has_wasm_target() -> Result<bool, Box<dyn Error>> {
    let output = Command::new(env::var_os("RUSTC").ok_or("no RUSTC")?)
        .args(["--print", "target-libdir", "--target", WASM_TARGET])
        .output()?;
    Ok(output.status.success() && Path::new(String::from_utf8(output.stdout)?.trim()).exists())
}

/// Builds the wasm and its JavaScript with a nested cargo. Uses a separate target directory,
/// because the outer cargo locks the main one.
fn build_bundle(out_dir: &Path) -> Result<PathBuf, Box<dyn Error>> {
    let workspace = PathBuf::from(env::var("CARGO_MANIFEST_DIR")?).join("..");
    for input in ["app", "frontend", "Cargo.toml", "Cargo.lock"] {
        println!("cargo:rerun-if-changed={}", workspace.join(input).display());
    }
    let target = out_dir.join("target");
    let bundle = out_dir.join("page");
    // Chunks of an earlier build would be embedded too.
    if bundle.exists() {
        fs::remove_dir_all(&bundle)?;
    }
    fs::create_dir(&bundle)?;
    let cargo = |flags: &str, arguments: &[&str], paths: &[&OsStr]| -> Result<(), Box<dyn Error>> {
        let mut cargo = Command::new(env::var_os("CARGO").ok_or("no CARGO")?);
        // The server's compiler flags must not apply to the frontend.
        cargo
            .env_remove("CARGO_ENCODED_RUSTFLAGS")
            .env("RUSTFLAGS", flags)
            .env("CARGO_TARGET_DIR", &target)
            .current_dir(&workspace);
        let status = cargo.args(arguments).args(paths).status()?;
        if status.success() {
            Ok(())
        } else {
            Err(format!("cargo {}: {status}", arguments.join(" ")).into())
        }
    };
    let erasure = if server_erases_components() { " --cfg erase_components" } else { "" };
    // Code splitting needs the relocations to see what each function refers to.
    cargo(
        &format!("-C link-arg=--emit-relocs{erasure}"),
        &[
            "build",
            "--locked",
            "-p",
            "frontend",
            "--lib",
            "--target",
            WASM_TARGET,
            "--profile",
            "wasm-release",
        ],
        &[],
    )?;
    let wasm = target.join(WASM_TARGET).join("wasm-release/frontend.wasm");
    cargo(
        "",
        &["run", "--locked", "-p", "menagerie-bindgen", "--", "--gzip"],
        &[wasm.as_os_str(), bundle.as_os_str()],
    )?;
    Ok(bundle)
}
