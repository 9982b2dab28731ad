//! With an invalid configuration, the binary exits immediately and reports the key and its source.

use std::process::Command;

fn startup_error(toml: &str, variable: Option<(&str, &str)>) -> String {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(file.path(), toml).unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_menagerie"));
    command.args(["serve", "--config"]).arg(file.path()).envs(variable);
    let output = command.output().unwrap();
    assert_eq!(output.status.code(), Some(2));
    String::from_utf8(output.stderr).unwrap()
}

#[test]
fn invalid_config_exits_and_names_key() {
    let valid = "database_url = 'postgres:///m'\n[[clusters]]\nname = 'alpha'\n";
    let env_error = startup_error(valid, Some(("MENAGERIE_PROBE__SRVR_INTERVAL_MS", "often")));
    assert!(
        env_error.contains("`probe.srvr_interval_ms`") && env_error.contains("environment"),
        "{env_error}"
    );
    let listen_error = startup_error(&format!("listen = 'here'\n{valid}"), None);
    assert!(listen_error.contains("key `listen` in /"), "{listen_error}");
    let name_error =
        startup_error("database_url = 'postgres:///m'\n[[clusters]]\nname = 'Not OK'\n", None);
    assert!(
        name_error.contains("`clusters[0].name`") && name_error.contains("`N` is not one of"),
        "{name_error}"
    );
}
