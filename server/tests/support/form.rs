//! Reads a form from a page, and submits it as a browser without scripts would.

use reqwest::Response;

use super::{preview::unescape, test_server::TestServer};

#[derive(Clone, Debug)]
pub struct PageForm {
    action: String,
    is_post: bool,
    fields: Vec<(String, String)>,
}

fn attribute(tag: &str, name: &str) -> Option<String> {
    Some(unescape(tag.split_once(&format!(" {name}=\""))?.1.split_once('"')?.0))
}

fn has_flag(tag: &str, name: &str) -> bool {
    tag.split([' ', '=']).any(|word| word == name)
}

/// Returns the target of the first link on a page that contains `part`.
pub fn find_link(page: &str, part: &str) -> String {
    let mut links = page.split('<').filter_map(|tag| attribute(tag, "href"));
    links.find(|href| href.contains(part)).unwrap_or_else(|| panic!("no link has {part}: {page}"))
}

impl PageForm {
    /// Opens a page, and reads its last form that has this field.
    pub async fn open(server: &TestServer, path: &str, field: &str) -> Self {
        Self::read(&server.get(path).await.text().await.unwrap(), field)
    }

    pub fn read(page: &str, field: &str) -> Self {
        let forms = page.rsplit("<form").filter_map(|rest| Some(rest.split_once("</form>")?.0));
        let form =
            forms.map(Self::parse).find(|form| form.fields.iter().any(|(name, _)| name == field));
        form.unwrap_or_else(|| panic!("no form has the field {field}: {page}"))
    }

    fn parse(html: &str) -> Self {
        let (head, body) = html.split_once('>').unwrap();
        let mut fields: Vec<(String, String)> = Vec::new();
        let mut select = None;
        for (tag, text) in body.split('<').filter_map(|element| element.split_once('>')) {
            let name = attribute(tag, "name").filter(|_| !has_flag(tag, "disabled"));
            let value = attribute(tag, "value").unwrap_or_default();
            let is_choice =
                attribute(tag, "type").is_some_and(|kind| kind == "checkbox" || kind == "radio");
            match (tag.split(' ').next().unwrap(), name, select.clone()) {
                ("input", Some(name), _) if !is_choice || has_flag(tag, "checked") => {
                    fields.push((name, value))
                }
                ("textarea", Some(name), _) => fields.push((
                    name,
                    unescape(text.strip_prefix('\n').unwrap_or(text)).replace('\n', "\r\n"),
                )),
                ("select", name, _) => select = name,
                ("/select", ..) => select = None,
                ("option", _, Some(name))
                    if has_flag(tag, "selected")
                        || fields.iter().all(|(other, _)| *other != name) =>
                {
                    fields.retain(|(other, _)| *other != name);
                    fields.push((name, value));
                }
                _ => {}
            }
        }
        Self {
            action: attribute(head, "action").unwrap_or_default(),
            is_post: head.contains("method=\"post\""),
            fields,
        }
    }

    pub fn value(&self, field: &str) -> &str {
        self.fields.iter().find(|(name, _)| name == field).map_or("", |(_, value)| value)
    }

    /// Submits the form with these fields changed.
    pub async fn submit(&self, server: &TestServer, edits: &[(&str, &str)]) -> Response {
        let fields = self.fields.iter().map(|(name, value)| (name.as_str(), value.as_str()));
        let fields: Vec<_> = fields
            .filter(|(name, _)| edits.iter().all(|(edited, _)| edited != name))
            .chain(edits.iter().copied())
            .collect();
        if self.is_post {
            return server.post(&self.action, &fields).await;
        }
        server
            .get(&format!("{}?{}", self.action, serde_urlencoded::to_string(fields).unwrap()))
            .await
    }

    /// Submits the form, and asserts that it is accepted.
    pub async fn save(&self, server: &TestServer, edits: &[(&str, &str)]) {
        let location = TestServer::location(&self.submit(server, edits).await);
        assert!(!location.is_empty() && !location.contains("problem="), "{edits:?}: {location}");
    }
}
