//! Masks secrets in the formats that servers and their start scripts print. A bare secret without a
//! label can't be distinguished from other text.

use std::sync::LazyLock;

use regex::Regex;

pub const MASK: &str = "[masked]";

/// Pairs of regular expressions: the prefix to keep, and the secret that follows it.
const PATTERNS: [(&str, &str); 12] = [
    // A value can contain spaces, so mask the rest of the line.
    (
        r#"(?:passw(?:or)?d|passphrase|storepass|keypass|[_.]pass\b|_pass|[_.]pwd|secret|token|superdigest|super_digest|credential|(?:private|access|api)[_.-]?key)[a-z0-9_.-]*\\?["']?\s*[=:]\s*"#,
        r"\S.*",
    ),
    (
        r"(?:authorization:|bearer|addauth digest|-(?:src|dest)?(?:storepass|keypass|password|passin|passout))\s+",
        r"\S.*",
    ),
    // JAAS.
    (r#"user_[a-z0-9_.-]+\s*=\s*\\?["']"#, ".+"),
    (r"\b(?-i:user_)[a-z0-9_.-]+\s*=\s*", r"\S.*"),
    // The output of DigestAuthenticationProvider: `user:PASSWORD->user:HASH`.
    (r#"(?:^|[\s'"=])[a-z0-9_.@-]+:"#, r"\S*->[^\s:]+:[a-z0-9+/]{27,}=*"),
    (
        r#"(?:\s(?:-u|--user|(?-i:-[a-zA-Z]{1,5}u)\s)[\s=]*["']?[^\s:]+|DigestAuthenticationProvider\s+["']?[^\s:]+):"#,
        r"\S.*",
    ),
    (r"\b(?:auth|digest):[^\s:]+:", r"\S+:[cdrwa]+\b"),
    (r"<[a-z0-9_.:-]*(?:passw(?:or)?d|passphrase|secret|token)[a-z0-9_.-]*>", ".+"),
    (r"://[^\s/:@]+:", r"[^\s/]+@"),
    // The digest of an ACL.
    (r"[a-z0-9]:", r"[a-z0-9+/]{27}(?:[a-z0-9+/]{16})?="),
    (r"PRIVATE KEY-----", ".+"),
    ("", r"eyJ[a-z0-9_-]{8,}\.[a-z0-9_-]+\.[a-z0-9_-]+"),
];

static SECRET: LazyLock<Result<Regex, regex::Error>> = LazyLock::new(|| {
    Regex::new(&format!(
        "(?i){}",
        PATTERNS.map(|(prefix, secret)| format!("({prefix}){secret}")).join("|")
    ))
});

/// Replaces each secret in a line with [`MASK`].
pub fn mask_secrets(line: &str) -> String {
    let Ok(secret) = &*SECRET else { return MASK.into() };
    if !secret.is_match(line) {
        return line.into();
    }
    let prefix = |captures: &regex::Captures<'_>| {
        captures.iter().skip(1).flatten().map(|prefix| prefix.as_str()).collect::<String>() + MASK
    };
    secret.replace_all(line, prefix).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_secrets_are_masked() {
        for line in [
            "ssl.keyStore.password=open hunter2",
            "+ export ZOO_SERVER_PASSWORDS='hunter2'",
            r#"{"clientSecret": "hunter2"}"#,
            r#"{"message":"{\"token\":\"hunter2\"}"}"#,
            r#"  user_kafka="hunter2";"#,
            "-Dzookeeper.DigestAuthenticationProvider.superDigest=super:hunter2",
            "acl=digest:app:hunter2Sb7yEEbrWz8b9l71RjZJ=:cdrwa",
            "+ keytool -importkeystore -deststorepass hunter2 -noprompt",
            "curl https://backup:hunter2@store.example/a",
            "Authorization: digest root:hunter2",
            "super:hunter2->super:D/InIHSb7yEEbrWz8b9l71RjZJU=",
            "+ java org.apache.zookeeper.server.auth.DigestAuthenticationProvider super:hunter2",
            "Server { user_admin=hunter2;",
            "+ curl -s -u admin:hunter2 http://zk:8080/commands/snapshot",
            "setAcl /a auth:app:hunter2:cdrwa",
            "<zk><password>hunter2</password></zk>",
            "ssl.keystore.pass=hunter2",
            "-Dtrust.pwd=hunter2",
            "+ echo 'super:hunter2->super:D/InIHSb7yEEbrWz8b9l71RjZJU='",
            "+ OUT='super:hunter2->super:D/InIHSb7yEEbrWz8b9l71RjZJU='",
            "+ curl -fsu admin:hunter2 http://zk:8080",
            "-Dssl.keyStorePass=hunter2",
            "sent eyJhbGciOiJSUzI1.eyJzdWIi.hunter2",
        ] {
            let output = mask_secrets(line);
            assert!(
                !output.contains("hunter2")
                    && output.contains(MASK)
                    && output.starts_with(&line[..5]),
                "{output}"
            );
        }
        let plain = [
            "zookeeper.digest.enabled = true",
            "Server environment:user.name=zookeeper",
            "PWD=/data",
            "bypass=true",
            "java -Dsun.rmi.host=zk-0:9999",
            "peer zk-0:3888->zk-1:3888",
        ];
        for line in include_str!("../fixtures/log/others-away.txt").lines().chain(plain) {
            assert_eq!(mask_secrets(line), line);
        }
    }
}
