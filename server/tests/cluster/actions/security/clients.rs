//! Runs the snippets of the Connect tab as they are shown. Only the lookup of the Service's name is
//! replaced.

use std::{fs, process::Command};

use menagerie_view::ensemble::connect::{Authentication, ClientAccess, Snippet};
use tempfile::TempDir;

use super::Fixture;
use crate::support::{
    environment::{kubeconfig, program_path},
    installed::run_checked,
    operations::admin,
};

#[derive(Clone, Copy, Debug)]
pub enum Library {
    Java,
    Kazoo,
}

/// A folder with what Connect tells users to save.
pub struct Client {
    folder: TempDir,
    access: ClientAccess,
}

impl Client {
    pub async fn new(fixture: &Fixture) -> Self {
        let access = fixture
            .services()
            .ensembles()
            .get_ensemble(&admin(), &fixture.name)
            .await
            .unwrap()
            .client_access;
        let client = Self { folder: tempfile::tempdir().unwrap(), access };
        let ip = fixture.kubectl(&["get", "service/zk-tls", "-o", "jsonpath={.spec.clusterIP}"]);
        let (host, _) = client.access.connect_string().unwrap().split_once(':').unwrap();
        client.write("hosts", &format!("{ip} {host}\n127.0.0.1 localhost\n"));
        let lookup = format!(
            "socket.getaddrinfo = lambda host, *rest, **named: lookup({{'{host}': \
             '{ip}'}}.get(host, host), *rest, **named)"
        );
        client.write(
            "sitecustomize.py",
            &format!("import socket\nlookup = socket.getaddrinfo\n{lookup}\n"),
        );
        client.shell(&client.access.own_tls.as_ref().unwrap().ca_command);
        client.shell(&format!(
            "kubectl -n {} exec zk-0 -- sh -c 'cd /apache-zookeeper-*-bin && tar c lib' | tar x",
            fixture.name.namespace
        ));
        client
    }

    pub fn write(&self, file: &str, text: &str) {
        fs::write(self.folder.path().join(file), text).unwrap();
    }

    fn shell(&self, script: &str) {
        let script = format!(
            "set -o pipefail; kubectl() {{ '{}' \"$@\"; }}; {script}",
            program_path("kubectl").display()
        );
        run_checked(
            Command::new("bash")
                .args(["-c", &script])
                .env("KUBECONFIG", kubeconfig())
                .current_dir(&self.folder),
        );
    }

    /// Returns what the snippet prints, or its errors.
    pub fn list_root(
        &self,
        library: Library,
        login: Option<&(String, String)>,
    ) -> Result<String, String> {
        let (user, password) = login.cloned().unwrap_or_default();
        let code = |name: &str| {
            let snippet = Snippet::ALL.into_iter().find(|snippet| snippet.name == name).unwrap();
            let authentication =
                if login.is_some() { Authentication::Sasl } else { Authentication::Anonymous };
            snippet
                .code(&self.access, authentication)
                .unwrap()
                .replace("USER", &user)
                .replace("PASSWORD", &password)
        };
        let mut command;
        match library {
            Library::Java => {
                let code = code("Java");
                self.write("Connect.java", &code);
                command = Command::new(fs::read_link(program_path("java")).unwrap());
                if let Some(jaas) = code.lines().find_map(|line| line.strip_prefix("// Client ")) {
                    self.write("jaas.conf", &format!("Client {jaas}"));
                    command.arg("-Djava.security.auth.login.config=jaas.conf");
                }
                self.write("logback.xml", "<configuration><root level=\"off\"/></configuration>");
                command.args([
                    "-Djdk.net.hosts.file=hosts",
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    ".:lib/*",
                    "Connect.java",
                ]);
            }
            Library::Kazoo => {
                command = Command::new(fs::read_link(program_path("python-kazoo")).unwrap());
                command.env("PYTHONPATH", self.folder.path()).args(["-c", &code("Python")]);
            }
        }
        let output = command.current_dir(&self.folder).output().unwrap();
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        if output.status.success() { Ok(text(&output.stdout)) } else { Err(text(&output.stderr)) }
    }
}
