//! Confirms the preview of znodes to bring back, as a browser would.

use super::test_server::TestServer;

pub fn unescape(html: &str) -> String {
    html.replace("&quot;", "\"").replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&")
}

pub async fn confirm_preview(client: &reqwest::Client, url: &str) {
    let page = client.get(url).send().await.unwrap().text().await.unwrap();
    let lines = page
        .split_once("<textarea name=\"lines\"")
        .unwrap_or_else(|| panic!("{page}"))
        .1
        .split_once('>')
        .unwrap()
        .1;
    let lines = unescape(lines.split_once("</textarea>").unwrap().0);
    let body: String = [("lines", lines.as_str()), ("reason", "INC-1")]
        .map(|(name, value)| {
            format!("--part\r\nContent-Disposition: form-data; name=\"{name}\"\r\n\r\n{value}\r\n")
        })
        .concat();
    let request = client
        .post(url)
        .header("sec-fetch-site", "same-origin")
        .header("content-type", "multipart/form-data; boundary=part");
    let location = TestServer::location(&request.body(body + "--part--\r\n").send().await.unwrap());
    assert!(location.contains("/znodes?path=") && !location.contains("problem"), "{location}");
}
