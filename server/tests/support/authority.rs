//! A certificate authority for one test, backed by the `openssl` command.

use std::fs;

use tempfile::TempDir;

use super::environment::program;

const KEY: [&str; 5] = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes"];

/// A certificate authority whose files are deleted on drop.
pub struct Authority {
    files: TempDir,
    /// The CA certificate, in PEM.
    pub certificate: String,
}

impl Authority {
    pub fn new() -> Self {
        let mut this = Self { files: tempfile::tempdir().expect("a folder"), certificate: String::new() };
        fs::write(this.files.path().join("leaf"), "basicConstraints=CA:FALSE\n").expect("a file");
        this.openssl(&["req", "-x509", "-days", "30", "-subj", "/CN=authority", "-keyout", "own.key", "-out", "own.crt"], &KEY);
        this.certificate = this.text("own.crt");
        this
    }

    /// Issues a key and its certificate as one PEM text, as servers and clients expect them.
    pub fn issue(&self, name: &str) -> String {
        let (subject, [key, request, certificate]) = (format!("/CN={name}"), ["key", "csr", "crt"].map(|kind| format!("{name}.{kind}")));
        self.openssl(&["req", "-subj", &subject, "-keyout", &key, "-out", &request], &KEY);
        let signed = ["x509", "-req", "-days", "30", "-CA", "own.crt", "-CAkey", "own.key", "-CAcreateserial", "-extfile", "leaf"];
        self.openssl(&signed, &["-in", &request, "-out", &certificate]);
        self.text(&key) + &self.text(&certificate)
    }

    fn openssl(&self, first: &[&str], then: &[&str]) {
        let ran = program("openssl").args(first).args(then).current_dir(self.files.path()).output().expect("openssl");
        assert!(ran.status.success(), "{}", String::from_utf8_lossy(&ran.stderr));
    }

    fn text(&self, file: &str) -> String {
        fs::read_to_string(self.files.path().join(file)).expect("a file that openssl wrote")
    }
}
