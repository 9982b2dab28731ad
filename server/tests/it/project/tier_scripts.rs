//! The scripts of the test tiers fail whenever one of their steps fails.

use std::{
    os::unix::process::CommandExt,
    process::{Command, Output},
};

use crate::support::environment::repository;

/// Runs shell commands after sourcing the library that every tier's script uses.
fn run(lines: &str) -> Output {
    let logs = tempfile::tempdir().unwrap();
    let script = format!(
        "set -euo pipefail\n. \"$1\"\nclean_up() {{ echo cleaned up; }}\n{lines}\necho reached the \
         end"
    );
    let mut bash = Command::new("bash");
    bash.args(["-c", &script, "tier"]).arg(repository("end2end/tiers/lib.sh"));
    // A script may signal its whole process group.
    bash.process_group(0);
    // Otherwise the steps would be added to the summary of the run that this test is part of.
    bash.env_remove("MENAGERIE_TIMES").env("LOGS", logs.path()).output().unwrap()
}

#[test]
fn failed_step_fails_the_script_and_cleans_up() {
    let cases = [
        ("timed Step false", 1),
        ("two() { (exit 3); true; }; timed Step two", 3),
        ("two() { false; true; }; step Step two", 1),
        ("in_background beside sleep 60; timed Step bash -c 'exit 4'; wait_for_job beside", 4),
        ("in_background beside timed Step false; timed Other true; wait_for_job beside", 1),
        ("two() { timed Step false; true; }; in_background beside two; wait_for_job beside", 1),
        ("in_background beside true; wait_for_job beside; timed Step false", 1),
    ];
    for (lines, status) in cases {
        let output = run(lines);
        let stdout = String::from_utf8_lossy(&output.stdout);
        assert_eq!(output.status.code(), Some(status), "{lines}: {output:?}");
        assert!(
            stdout.contains("FAILED") && !stdout.contains("reached the end"),
            "{lines}: {stdout}"
        );
        assert_eq!(stdout.matches("cleaned up").count(), 1, "{lines}: {stdout}");
    }
}

#[test]
fn terminated_step_ends_before_the_clean_up() {
    let slow_to_stop = r#"bash -c 'trap "sleep 0.3; echo stopped >&3" TERM; kill -TERM 0'"#;
    for runner in ["timed Step", "step Step", "attempt"] {
        let output = run(&format!("exec 3>&1; two() {{ {slow_to_stop}; true; }}; {runner} two"));
        let stdout = String::from_utf8_lossy(&output.stdout);
        assert_eq!(output.status.code(), Some(130), "{runner}: {output:?}");
        assert!(stdout.contains("stopped\ncleaned up"), "{runner}: {stdout}");
    }
}

#[test]
fn summary_lists_the_steps_that_passed() {
    let output =
        run("in_background beside timed Second true; timed First true; wait_for_job beside");
    let stdout = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{output:?}");
    let (_, summary) = stdout.split_once("cleaned up").unwrap();
    assert!(["First", "Second", "Total"].iter().all(|title| summary.contains(title)), "{summary}");
}

#[test]
fn all_missing_programs_are_named_at_once() {
    let output = run("need no-such-one 'Get one.' bash 'Get bash.' no-such-other 'Get the other.'");
    let expected = "no-such-one is missing. Get one.\nno-such-other is missing. Get the other.\n";
    assert_eq!(
        (output.status.code(), String::from_utf8_lossy(&output.stderr).as_ref()),
        (Some(1), expected)
    );
}

#[test]
fn step_in_the_background_shows_its_last_line_while_it_runs() {
    let until_shown = r#"build() { echo first; echo '  Compiling x'; until grep -q 'Compiling x' "$LOGS/shown"; do sleep .1; done; }"#;
    let output = run(&format!(
        r#"PROGRESS_S=1; {until_shown}; in_background beside step Build build; wait_for_job beside >"$LOGS/shown"; cat "$LOGS/shown""#
    ));
    let stdout = String::from_utf8_lossy(&output.stdout);
    assert!(
        output.status.success()
            && stdout.contains("  Build, for ")
            && stdout.contains(" s: Compiling x\n"),
        "{output:?}"
    );
}
