//! `build.rs` embeds the frontend only if its `erase_components` setting matches the server's.
//! Hydration fails otherwise.

use std::{
    fs::{self, Permissions},
    os::unix::fs::PermissionsExt,
    path::Path,
    process::{Command, Output},
};

use tempfile::TempDir;

use crate::support::environment::repository;

const MARKER: &str = "erases_components";

/// A fake Cargo for the two nested runs, which take many minutes. The first compiles the frontend
/// and the second writes its JavaScript.
const FAKE_CARGO: &str = r#"#!/bin/sh
if [ "$1" = build ]; then echo "$RUSTFLAGS" >"$OUT_DIR/flags"; exit; fi
mkdir -p "$OUT_DIR/page"
sed 's/--cfg erase_components/erases_components/' "$OUT_DIR/flags" >"$OUT_DIR/page/menagerie.js"
"#;
/// A fake compiler that reports a standard library for every target.
const FAKE_RUSTC: &str = "#!/bin/sh\necho /\n";

struct BuildScript(TempDir);

impl BuildScript {
    fn compile() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let mut rustc = Command::new(Path::new(env!("CARGO")).with_file_name("rustc"));
        let output = rustc
            .arg("--edition=2024")
            .arg(repository("server/build.rs"))
            .arg("--out-dir")
            .arg(folder.path())
            .output()
            .unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        for (name, script) in [("cargo", FAKE_CARGO), ("rustc", FAKE_RUSTC)] {
            fs::write(folder.path().join(name), script).unwrap();
            fs::set_permissions(folder.path().join(name), Permissions::from_mode(0o755)).unwrap();
        }
        Self(folder)
    }

    fn run_for_release(&self, server_erases: bool, page: Option<&Path>) -> Output {
        let folder = self.0.path();
        let mut command = Command::new(folder.join("build"));
        command
            .env("PROFILE", "release")
            .env("OUT_DIR", folder)
            .env("CARGO_MANIFEST_DIR", repository("server"));
        command.env("CARGO", folder.join("cargo")).env("RUSTC", folder.join("rustc"));
        command.env_remove("CARGO_CFG_ERASE_COMPONENTS").env_remove("MENAGERIE_PAGE");
        command
            .envs(server_erases.then_some(("CARGO_CFG_ERASE_COMPONENTS", "")))
            .envs(page.map(|page| ("MENAGERIE_PAGE", page)));
        command.output().unwrap()
    }
}

#[test]
fn release_build_passes_erase_setting_to_frontend() {
    let script = BuildScript::compile();
    for server_erases in [true, false] {
        let output = script.run_for_release(server_erases, None);
        assert!(output.status.success(), "{output:?}");
        let flags = fs::read_to_string(script.0.path().join("flags")).unwrap();
        assert_eq!(flags.contains("--cfg erase_components"), server_erases, "{flags}");
    }
}

#[test]
fn release_build_rejects_mismatched_prebuilt_frontend() {
    assert!(
        fs::read_to_string(repository("frontend/src/lib.rs"))
            .unwrap()
            .contains(&format!("pub fn {MARKER}()"))
    );
    let script = BuildScript::compile();
    let page = tempfile::tempdir().unwrap();
    for (server_erases, page_erases) in [(true, true), (true, false), (false, true), (false, false)]
    {
        fs::write(page.path().join("menagerie.js"), if page_erases { MARKER } else { "" }).unwrap();
        let output = script.run_for_release(server_erases, Some(page.path()));
        assert_eq!(output.status.success(), server_erases == page_erases, "{output:?}");
    }
}

#[test]
fn build_script_does_not_watch_its_own_output() {
    let script = BuildScript::compile();
    let printed = String::from_utf8(script.run_for_release(true, None).stdout).unwrap();
    let folder = script.0.path().display();
    assert!(printed.contains(&format!("MENAGERIE_PAGE_INSIDE={folder}/page")), "{printed}");
    assert!(!printed.contains(&format!("rerun-if-changed={folder}")), "{printed}");
}
