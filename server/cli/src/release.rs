//! Tells whether the server is of another release than the command.
//!
//! Several releases have the same version number, so this compares OpenAPI documents. Every server
//! publishes its own, and the program has that of its release.

use serde_json::Value;

use crate::{Failure, client::ApiClient};

const PROSE_KEYS: [&str; 2] = ["description", "summary"];

/// Returns the note that follows a failure if the server proves to be of another release.
///
/// Asks only a server that has responded to this command, because some commands need none.
pub async fn mismatch_note(
    client: &ApiClient,
    failure: &Failure,
    own_document: fn() -> &'static [u8],
) -> Option<String> {
    if !client.has_responded() || !could_be_caused_by_release(failure) {
        return None;
    }
    // Without both documents nothing is proven, and the failure itself has been reported.
    let server = client.get_document().await.ok()?;
    let own = serde_json::from_slice(own_document()).ok()?;
    describe_mismatch(&server, &own)
}

fn could_be_caused_by_release(failure: &Failure) -> bool {
    match failure {
        Failure::Usage(_) | Failure::Refused(_) | Failure::Blocked(_) | Failure::Failed(_) => true,
        Failure::Unreachable(_)
        | Failure::Gateway(_)
        | Failure::Unfinished(_)
        | Failure::Requested(_)
        | Failure::Declined(_)
        | Failure::Outdated(_)
        | Failure::Differs(_)
        | Failure::OutputClosed => false,
    }
}

fn describe_mismatch(server: &Value, own: &Value) -> Option<String> {
    if server["info"]["title"] != own["info"]["title"] {
        return None;
    }
    let server_version = server["info"]["version"].as_str()?;
    let own_version = own["info"]["version"].as_str()?;
    // `servers` is left out, because it depends on the server's configuration.
    let is_same_api = ["paths", "components"]
        .iter()
        .all(|part| without_prose(&server[part]) == without_prose(&own[part]));
    let evidence = if server_version != own_version {
        format!("it is {}, and this command is {own_version}", server_version.escape_debug())
    } else if is_same_api {
        return None;
    } else {
        "its REST API differs from this command's".to_owned()
    };
    Some(format!(
        "the server runs another release of Menagerie: {evidence}. That may be the cause. Use the \
         `menagerie` program of the server's release"
    ))
}

/// Drops descriptions and summaries. A property of that name stays, because it is an object.
fn without_prose(value: &Value) -> Value {
    match value {
        Value::Array(items) => items.iter().map(without_prose).collect(),
        Value::Object(fields) => fields
            .iter()
            .filter(|(key, value)| !(value.is_string() && PROSE_KEYS.contains(&key.as_str())))
            .map(|(key, value)| (key.clone(), without_prose(value)))
            .collect(),
        other => other.clone(),
    }
}

#[cfg(test)]
mod tests {
    use std::process::ExitCode;

    use menagerie_wire::Child;
    use serde_json::json;
    use tokio::{
        io::{AsyncBufReadExt, AsyncWriteExt, BufReader},
        net::TcpListener,
    };

    use super::*;
    use crate::{ClientArgs, Output};

    const OWN: &str =
        r#"{"info": {"title": "Menagerie", "version": "0.1.0"}, "paths": {"/a": {}}}"#;
    const RELEASED: &str = include_str!("../../../end2end/released/openapi-c78db390.json");
    const NO_ROUTE: &str = r#"{"status": 404, "kind": "no_page"}"#;

    fn own_document() -> &'static [u8] {
        OWN.as_bytes()
    }

    /// Starts a server that has this document, and gives one response to all other requests.
    async fn serve(document: &'static str, status: u16, body: &'static str) -> ApiClient {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let server = format!("http://{}", listener.local_addr().unwrap());
        tokio::spawn(async move {
            loop {
                let (mut socket, _) = listener.accept().await.unwrap();
                let mut lines = BufReader::new(&mut socket).lines();
                let request = lines.next_line().await.unwrap().unwrap();
                while lines.next_line().await.unwrap().is_some_and(|line| !line.is_empty()) {}
                let wants_document = request.starts_with("GET /api/v1/openapi.json ");
                let (status, body) = if wants_document { (200, document) } else { (status, body) };
                let length = body.len();
                let response = format!(
                    "HTTP/1.1 {status} -\r\nconnection: close\r\ncontent-length: {length}\r\n\r\n\
                     {body}"
                );
                socket.write_all(response.as_bytes()).await.unwrap();
            }
        });
        let args = ClientArgs {
            server,
            token_file: None,
            output: Output::Table,
            is_output_chosen: false,
            language: None,
            timeout: None,
            reconnect: 0,
        };
        ApiClient::new(&args).unwrap()
    }

    async fn fail(client: &ApiClient) -> Failure {
        client.get::<Child>(&["child"], &[]).await.map(drop).unwrap_err()
    }

    #[tokio::test]
    async fn failure_names_another_release() {
        for (status, body, exit_code) in [(404, NO_ROUTE, 4), (200, r#"{"name": 1}"#, 1)] {
            let client = serve(RELEASED, status, body).await;
            let failure = fail(&client).await;
            let note = mismatch_note(&client, &failure, own_document).await.unwrap();
            assert!(note.contains("another release of Menagerie: its REST API differs"), "{note}");
            assert_eq!(failure.exit_code(), ExitCode::from(exit_code));
        }
    }

    #[tokio::test]
    async fn failure_names_no_release_without_evidence() {
        let other_product = r#"{"info": {"title": "Shop", "version": "2"}}"#;
        for document in [OWN, other_product, "<html>Sign in</html>", "[]"] {
            let client = serve(document, 404, NO_ROUTE).await;
            let failure = fail(&client).await;
            assert_eq!(mismatch_note(&client, &failure, own_document).await, None, "{document}");
        }
    }

    #[tokio::test]
    async fn local_failure_names_no_release() {
        let client = serve(RELEASED, 404, NO_ROUTE).await;
        let failure = Failure::Failed("could not read the file".into());
        assert_eq!(mismatch_note(&client, &failure, own_document).await, None);
    }

    #[test]
    fn mismatch_names_both_versions() {
        let own: Value = serde_json::from_str(OWN).unwrap();
        let mut server = own.clone();
        server["info"]["version"] = json!("0.2.0");
        let note = describe_mismatch(&server, &own).unwrap();
        assert!(note.contains("it is 0.2.0, and this command is 0.1.0"), "{note}");
    }

    #[test]
    fn wording_is_no_mismatch_but_a_property_named_description_is() {
        let own: Value = serde_json::from_str(OWN).unwrap();
        let mut server = own.clone();
        server["paths"]["/a"]["description"] = json!("Reworded.");
        assert_eq!(describe_mismatch(&server, &own), None);
        server["paths"]["/a"]["description"] = json!({"type": "string"});
        assert!(describe_mismatch(&server, &own).is_some());
    }

    #[test]
    fn base_path_is_no_mismatch() {
        let own: Value = serde_json::from_str(OWN).unwrap();
        let mut server = own.clone();
        server["servers"] = json!([{"url": "/zookeeper"}]);
        assert_eq!(describe_mismatch(&server, &own), None);
    }
}
