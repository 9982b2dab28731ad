//! Changes to znodes of the shared ensemble, through the REST API and the pages. Each test has its own tree.

mod acls;
mod clear;
mod clients;
mod counters;
mod editor;
mod files;
mod null_data;
mod state_machine;
mod trees;
mod undo;
mod writes;

use std::time::Duration;

use menagerie_core::config::ClusterConfig;
use serde_json::{Value, json};
use zookeeper_client::{Acls, Client, CreateMode};

use crate::support::{
    events::Events,
    kazoo::kazoo,
    members::{Members, connector},
    packages::multipart,
    panel::{TestPanel, known, signed_in_to},
    people::{Program, edits, program, somebody},
    postgres::TestDatabase,
    shell::Shell,
};

struct Desk {
    panel: TestPanel,
    database: TestDatabase,
    /// An API client that may edit all znodes.
    editor: Program,
    address: String,
    /// The root of a tree that no other test touches.
    root: String,
}

impl Desk {
    async fn new(name: &str) -> Self {
        Self::watching(Members::shared().await.cluster(), name).await
    }

    /// Creates a fixture for tests that need other ensembles besides the shared one.
    async fn watching(cluster: ClusterConfig, name: &str) -> Self {
        let (panel, database) = signed_in_to(cluster).await;
        let address = known(&panel).await;
        let editor = program(&panel, "editor", "*").await;
        panel.until("the ensemble is serving", async || editor.get(&address).await.1["health"] == "serves").await;
        let root = format!("/{name}-{:08x}", rand::random::<u32>());
        let desk = Self { panel, database, editor, address, root };
        desk.done("create", json!({ "path": desk.root, "text": "root" })).await;
        desk
    }

    fn at(&self, below: &str) -> String {
        format!("{}{below}", self.root)
    }

    async fn ask(&self, deed: &str, mut body: Value) -> (u16, Value) {
        body["reason"] = "CHG-7".into();
        self.editor.post(&format!("{}/znode/{deed}", self.address), &body).await
    }

    async fn done(&self, deed: &str, body: Value) -> Value {
        let (status, answer) = self.ask(deed, body).await;
        assert_eq!(status, 200, "{answer}");
        answer
    }

    /// Asserts that a change is refused, and returns the error's kind, title and detail.
    async fn refused(&self, deed: &str, body: Value) -> String {
        let (status, problem) = self.ask(deed, body).await;
        assert!((400..500).contains(&status), "{status} {problem}");
        format!("{} {} {}", problem["kind"].as_str().unwrap(), problem["title"], problem["detail"])
    }

    async fn undo(&self, change: &Value) -> (u16, Value) {
        self.editor.post(&format!("{}/znode/undo", self.address), &json!({ "number": change["number"] })).await
    }

    async fn znode(&self, below: &str) -> (u16, Value) {
        self.editor.get(&format!("{}/znode?path={}", self.address, self.at(below))).await
    }

    async fn text(&self, below: &str) -> String {
        self.znode(below).await.1["data"]["text"].as_str().unwrap_or_default().to_owned()
    }

    async fn kazoo(&self, lines: &[&str]) -> Value {
        kazoo(&Members::shared().await.addresses[0].to_string(), &self.root, lines).await
    }

    /// Runs `menagerie znodes VERB ENSEMBLE ARGUMENTS`.
    async fn command(&self, verb: &str, arguments: &[&str]) -> (i32, String) {
        let ensemble = self.address.trim_start_matches("/ensembles/");
        Shell::new(&self.panel.url, &self.editor.secret).says(&[&["znodes", verb, ensemble], arguments].concat()).await
    }

    /// Creates a znode with an open ACL, using an independent client.
    async fn plant(&self, below: &str, data: &[u8]) {
        self.other().await.create(&self.at(below), data, &CreateMode::Persistent.with_acls(Acls::anyone_all())).await.unwrap();
    }

    /// Reads a znode with an independent client.
    async fn bytes(&self, below: &str) -> Option<Vec<u8>> {
        let client = self.other().await;
        client.sync("/").await.unwrap();
        client.get_data(&self.at(below)).await.ok().map(|(data, _)| data)
    }

    /// Fetches the form for a change. The signed-in user needs the editor role.
    async fn form(&self, action: &str, below: &str) -> String {
        let url = format!("{}{}/znodes/{action}", self.panel.url, self.address);
        let url = reqwest::Url::parse_with_params(&url, [("path", self.at(below))]).unwrap();
        self.panel.client.get(url).send().await.unwrap().text().await.unwrap()
    }

    /// Submits a page's hidden fields together with `fields`. Returns the status, and the new page or the redirect URL.
    async fn submit(&self, action: &str, page: &str, fields: &[(&str, &str)]) -> (u16, String) {
        let attribute = |tag: &str, name: &str| {
            let value = tag.split_once(&format!(" {name}=\""))?.1.split_once('"')?.0;
            Some(value.replace("&quot;", "\"").replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&"))
        };
        let form = page.rsplit_once("multipart/form-data").unwrap_or_else(|| panic!("{page}")).1.split_once("</form>").unwrap().0;
        let hidden = form.split('<').filter(|tag| tag.contains("type=\"hidden\""));
        let hidden: Vec<_> = hidden.filter_map(|tag| Some((attribute(tag, "name")?, attribute(tag, "value")?))).collect();
        let mut sent: Vec<_> = hidden.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
        sent.extend(fields);
        sent.push(("reason", "CHG-7"));
        let answer = self.panel.post(&format!("{}/znodes/{action}", self.address), &sent).await;
        let status = answer.status().as_u16();
        (status, if status == 303 { TestPanel::leads_to(&answer) } else { answer.text().await.unwrap() })
    }

    /// Connects an independent ZooKeeper client to the ensemble.
    async fn other(&self) -> Client {
        connector().connect(&Members::shared().await.addresses[0].to_string()).await.unwrap()
    }
}
