//! A certificate authority for one test, backed by the `openssl` command.

use std::{
    fs,
    net::{IpAddr, Ipv4Addr},
};

use tempfile::TempDir;

use super::environment::program;

const KEY_ARGS: [&str; 5] = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes"];

/// A certificate authority whose files are deleted on drop.
pub struct Authority {
    dir: TempDir,
    /// The CA certificate, in PEM.
    pub certificate: String,
    /// How long the certificates that it issues are valid. If negative, they have expired.
    pub days: i32,
}

impl Authority {
    pub fn new() -> Self {
        let mut this = Self {
            dir: tempfile::tempdir().expect("a folder"),
            certificate: String::new(),
            days: 30,
        };
        fs::write(this.dir.path().join("leaf"), "basicConstraints=CA:FALSE\n").expect("a file");
        this.openssl(
            &[
                "req",
                "-x509",
                "-days",
                "30",
                "-subj",
                "/CN=authority",
                "-keyout",
                "own.key",
                "-out",
                "own.crt",
            ],
            &KEY_ARGS,
        );
        this.certificate = this.read_file("own.crt");
        this
    }

    /// Issues a key and its certificate as one PEM text, as servers and clients expect them.
    pub fn issue(&self, name: &str) -> String {
        let subject = format!("/CN={name}");
        let [key, request, certificate] =
            ["key", "csr", "crt"].map(|kind| format!("{name}.{kind}"));
        self.openssl(&["req", "-subj", &subject, "-keyout", &key, "-out", &request], &KEY_ARGS);
        let days = self.days.to_string();
        let sign_args = [
            "x509",
            "-req",
            "-days",
            &days,
            "-CA",
            "own.crt",
            "-CAkey",
            "own.key",
            "-CAcreateserial",
            "-extfile",
            "leaf",
        ];
        self.openssl(&sign_args, &["-in", &request, "-out", &certificate]);
        self.read_file(&key) + &self.read_file(&certificate)
    }

    /// Like [`Self::issue`], for a server at 127.0.0.1. Later certificates name that address too.
    pub fn issue_for_loopback(&self) -> String {
        self.issue_for_address(Ipv4Addr::LOCALHOST.into())
    }

    pub fn issue_for_address(&self, address: IpAddr) -> String {
        fs::write(
            self.dir.path().join("leaf"),
            format!("basicConstraints=CA:FALSE\nsubjectAltName=IP:{address}\n"),
        )
        .expect("a file");
        self.issue("loopback")
    }

    /// Like [`Self::issue`], for a server with this name. Later certificates have that name too.
    pub fn issue_for_host(&self, host: &str) -> String {
        fs::write(
            self.dir.path().join("leaf"),
            format!("basicConstraints=CA:FALSE\nsubjectAltName=DNS:{host}\n"),
        )
        .expect("a file");
        self.issue("host")
    }

    /// Completes a TLS handshake with a server, as a client that this authority has certified.
    pub fn shake_hands(&self, address: &str) {
        fs::write(self.dir.path().join("visitor.bundle"), self.issue("visitor")).expect("a file");
        self.openssl(&["s_client", "-connect", address], &["-cert", "visitor.bundle"]);
    }

    fn openssl(&self, args: &[&str], extra_args: &[&str]) {
        let output = program("openssl")
            .args(args)
            .args(extra_args)
            .current_dir(self.dir.path())
            .output()
            .expect("openssl");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    }

    fn read_file(&self, file: &str) -> String {
        fs::read_to_string(self.dir.path().join(file)).expect("a file that openssl wrote")
    }
}
