//! Renders the documented installation without Helm.

use std::{os::unix::fs::symlink, process::Command};

use crate::support::environment::{program_path, repository};

fn render_overlay() -> String {
    let folder = tempfile::tempdir().unwrap();
    let overlay = folder.path().join("overlay");
    std::fs::create_dir(&overlay).unwrap();
    symlink(repository("deploy"), folder.path().join("deploy")).unwrap();
    std::fs::write(
        overlay.join("kustomization.yaml"),
        "namespace: orders\nresources: [../deploy/kubernetes]\n",
    )
    .unwrap();
    let output =
        Command::new(program_path("kubectl")).arg("kustomize").arg(&overlay).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn server_can_write_uploads_despite_its_read_only_root() {
    let objects = render_overlay();
    assert!(
        objects.contains("readOnlyRootFilesystem: true") && objects.contains("mountPath: /tmp"),
        "{objects}"
    );
}

#[test]
fn overlay_has_no_namespace_that_uninstalling_would_delete() {
    let objects = render_overlay();
    let kinds: Vec<&str> = objects.lines().filter_map(|line| line.strip_prefix("kind: ")).collect();
    assert!(kinds.contains(&"ServiceAccount") && kinds.contains(&"Deployment"), "{kinds:?}");
    assert!(!kinds.contains(&"Namespace"));
}
