//! Extracts a znode path from pasted text: a connect string, a command line, a log line or a link
//! to a znode page.

use menagerie_model::znodes::ZnodePath;
use percent_encoding::percent_decode_str;

const QUOTES: [char; 7] = ['"', '\'', '`', '“', '”', '‘', '’'];

/// Returns the path that `text` contains, if any. Text that is already a valid path is never
/// changed.
pub fn extract_path(text: &str) -> Option<ZnodePath> {
    let trimmed = text.trim().trim_matches(QUOTES);
    if trimmed.starts_with('/') {
        return parse(text).or_else(|| parse(trimmed));
    }
    if let Some((_, query)) =
        trimmed.split_once("/znodes").and_then(|(_, rest)| rest.split_once('?'))
    {
        let value = query.split(['&', '#']).find_map(|pair| pair.strip_prefix("path="))?;
        return parse(&percent_decode_str(&value.replace('+', " ")).decode_utf8().ok()?);
    }
    let quoted = text.split(QUOTES).skip(1).step_by(2).find(|part| part.starts_with('/'));
    parse(quoted.or_else(|| trimmed.split_whitespace().rev().find_map(path_in_word))?)
}

fn parse(text: &str) -> Option<ZnodePath> {
    ZnodePath::parse(text).or_else(|_| ZnodePath::parse(text.trim_end_matches('/'))).ok()
}

fn path_in_word(word: &str) -> Option<&str> {
    let word = word.trim_matches(QUOTES).trim_end_matches([',', ';', '.', ')', ']']);
    let hosts =
        ["zk://", "zookeeper://"].iter().find_map(|scheme| Some(word.split_once(scheme)?.1));
    let word = hosts.unwrap_or(word);
    let (prefix, path) = word.split_at(word.find('/')?);
    let has_port = prefix.rsplit_once(':').is_some_and(|(_, port)| port.parse::<u16>().is_ok());
    let follows_hosts = hosts.is_some() || has_port;
    let stands_alone = prefix.is_empty() || prefix.ends_with(['=', ':', '(', '[']);
    (follows_hosts || stands_alone).then_some(path)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn path_is_extracted_from_pasted_text() {
        for text in [
            "/kafka/ids/",
            " \"/kafka/ids\"\n",
            "zk-0:2181,zk-1:2181/kafka/ids",
            "zookeeper.connect=[::1]:2181/kafka/ids",
            "zk://zk-0/kafka/ids",
            "[zk: localhost:2181(CONNECTED) 3] get -s /kafka/ids",
            "KeeperErrorCode = NoNode for /kafka/ids.",
            "Error Path:/kafka/ids Error:KeeperErrorCode",
            "https://tools.example/ensembles/a/b/c/znodes?form=hex&path=%2Fkafka%2Fids#main",
        ] {
            assert_eq!(
                extract_path(text).map(String::from).as_deref(),
                Some("/kafka/ids"),
                "{text}"
            );
        }
        assert_eq!(extract_path("get '/a b'").unwrap().as_str(), "/a b");
    }

    #[test]
    fn other_text_has_no_path() {
        for text in [
            "orders",
            "application/json",
            "http://solr:8983/solr",
            "PLAINTEXT://kafka:9092",
            "/a//b",
            "",
        ] {
            assert_eq!(extract_path(text), None, "{text}");
        }
    }

    #[test]
    fn valid_path_is_unchanged() {
        let parts = ["/", "a", " ", "“", ":1", "zk://", "/znodes?path=", "%", "."];
        for mut seed in 0..parts.len().pow(5) {
            let mut text = String::new();
            for _ in 0..5 {
                text += parts[seed % parts.len()];
                seed /= parts.len();
            }
            let extracted = extract_path(&text);
            assert!(
                ZnodePath::parse(&text).ok().is_none_or(|path| extracted == Some(path)),
                "{text}"
            );
        }
    }
}
