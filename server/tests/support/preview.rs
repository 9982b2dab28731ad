//! Uploads znodes on the import page and confirms its preview, as a browser would.

use reqwest::{Client, Response, Url};

use super::{packages::multipart, test_server::TestServer};

pub fn unescape(html: &str) -> String {
    html.replace("&quot;", "\"").replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&")
}

pub async fn post_multipart(client: &Client, url: &str, fields: &[(&str, &str)]) -> Response {
    let fields: Vec<_> = fields.iter().map(|(name, value)| (*name, value.as_bytes())).collect();
    let (content_type, body) = multipart(&fields);
    let request = client.post(url).header("sec-fetch-site", "same-origin");
    request.header("content-type", content_type).body(body).send().await.unwrap()
}

/// Returns the ID of the upload that a preview's form would import.
pub fn upload_id(page: &str) -> String {
    let field = page.split('<').find(|tag| tag.contains(" name=\"upload\""));
    let value = field.and_then(|tag| tag.split_once(" value=\"")?.1.split_once('"'));
    value.unwrap_or_else(|| panic!("no upload is previewed: {page}")).0.to_owned()
}

/// Opens a link that brings znodes back, and confirms their import. A large one may still be
/// running afterwards.
pub async fn confirm_preview(client: &Client, url: &str) {
    let upload = upload_id(&client.get(url).send().await.unwrap().text().await.unwrap());
    let parsed = Url::parse(url).unwrap();
    let to = parsed.query_pairs().find(|(name, _)| name == "to").unwrap_or_default().1;
    let fields = [("upload", upload.as_str()), ("to", &*to), ("reason", "INC-1")];
    let location = TestServer::location(&post_multipart(client, url, &fields).await);
    let is_accepted = location.contains("/znodes?path=") || location.contains("/operations/");
    assert!(is_accepted && !location.contains("problem"), "{location}");
}
