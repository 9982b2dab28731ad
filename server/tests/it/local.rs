//! Runs `menagerie local` as a user would, with only a kubeconfig and the Postgres binaries.

use std::{
    fs,
    io::{BufRead, BufReader},
    path::Path,
    process::{Child, Command, Stdio},
    time::Duration,
};

use reqwest::{Client, StatusCode};

use crate::support::{environment::program_path, kube, process::unprivileged};

/// Builds a `menagerie local` command that runs as an unprivileged user.
///
/// Tests often run as root, which Postgres refuses. The unprivileged user can't read the binary or the kubeconfig, so both are copied to
/// `home`.
fn at_home(home: &Path) -> Command {
    let program = home.join("menagerie");
    if !program.exists() {
        fs::copy(env!("CARGO_BIN_EXE_menagerie"), &program).unwrap();
        fs::copy(kube::panel_kubeconfig(), home.join("kubeconfig")).unwrap();
        Command::new("chmod").arg("-R").arg("a+rwX").arg(home).status().unwrap();
    }
    let postgres = fs::read_link(program_path("initdb")).unwrap().with_file_name("");
    let mut command = unprivileged(&program);
    command.env("PATH", format!("{}:/usr/bin:/bin", postgres.display()));
    command.args(["local", "--no-browser", "--listen", "127.0.0.1:0"]);
    command.current_dir(home).env("HOME", home).env("XDG_DATA_HOME", home.join("data")).env("KUBECONFIG", home.join("kubeconfig"));
    command.stdout(Stdio::piped()).stderr(Stdio::piped());
    command
}

/// Starts the server and returns its process and sign-in URL.
fn started(home: &Path) -> (Child, String) {
    // Discard stderr, because an unread pipe would block the process once it is full.
    let mut child = at_home(home).stderr(Stdio::null()).spawn().unwrap();
    let lines = BufReader::new(child.stdout.take().unwrap()).lines().map_while(Result::ok);
    let door = lines.map(|line| line.trim().to_owned()).find(|line| line.starts_with("http://"));
    (child, door.expect("a sign-in URL"))
}

fn interrupted(mut child: Child) {
    Command::new("kill").args(["-INT", &child.id().to_string()]).status().unwrap();
    for _ in 0..600 {
        if let Some(ended) = child.try_wait().unwrap() {
            assert!(ended.success(), "{ended}");
            return;
        }
        std::thread::sleep(Duration::from_millis(100));
    }
    drop(child.kill());
    panic!("the process did not exit");
}

#[tokio::test(flavor = "multi_thread")]
async fn local_mode_runs_postgres_and_persists_data() {
    let home = tempfile::Builder::new().tempdir_in("/var/tmp").unwrap();
    let (first, door) = started(home.path());
    let person = Client::builder().cookie_store(true).build().unwrap();
    assert_eq!(person.get(&door).send().await.unwrap().url().path(), "/", "the link redirects to the fleet page");
    let again = Client::builder().cookie_store(true).build().unwrap().get(&door).send().await.unwrap();
    assert!(again.url().path() == "/login" && again.status() == StatusCode::UNAUTHORIZED, "the link works only once");

    let second = at_home(home.path()).output().unwrap();
    let said = String::from_utf8(second.stderr).unwrap();
    assert!(!second.status.success() && said.contains("already running: http://127.0.0.1:"), "{said}");
    interrupted(first);

    let (third, door) = started(home.path());
    let person = Client::builder().cookie_store(true).build().unwrap();
    person.get(&door).send().await.unwrap();
    let audit = person.get(door.split("/enter/").next().unwrap().to_owned() + "/audit").send().await.unwrap().text().await.unwrap();
    assert_eq!(audit.matches(r#"\"action\":\"sign_in\""#).count(), 2, "{audit}");
    interrupted(third);
}
