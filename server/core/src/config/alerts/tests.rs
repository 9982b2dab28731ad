use figment::{Figment, providers::Format};

use super::*;
use crate::config::toml_format::Toml;

fn parse(receiver: &str) -> Result<AlertsConfig, String> {
    let config = Figment::from(Toml::string(&format!("[[receivers]]\n{receiver}")))
        .extract::<AlertsConfig>();
    let config = config.map_err(|error| ConfigError::from(error).to_string())?;
    config.validate().map(|()| config).map_err(|error| error.to_string())
}

#[test]
fn invalid_receiver_error_names_key_but_not_url() {
    let slack = "name = 'chat'\nkind = 'slack'\nurl = 'https://chat.example/hunter2'\n";
    let mail = "name = 'mail'\nkind = 'email'\nurl = 'smtps://mail.example'\nfrom = 'Menagerie \
        <m@example.com>'\n";
    assert!(parse(slack).is_ok() && parse(&format!("{mail}to = ['a@example.com']")).is_ok());
    for (receiver, key) in [
        (slack.replace("https://", ""), "].url`"),
        (slack.replace("slack", "webhook"), "].secret_file`"),
        (slack.replace("'chat'", "'On call'"), "].name`"),
        (format!("{slack}[[receivers]]\n{slack}"), "[1].name`"),
        (format!("{slack}labels = 'team: a'"), ".labels`"),
        (format!("{slack}language = 'de'"), ".language`"),
        (format!("{slack}quiet = {{ from = '22:00', to = '7', time_zone = 'UTC' }}"), ".quiet.to`"),
        (
            format!("{slack}quiet = {{ from = '22:00', to = '07:00', time_zone = 'Berlin' }}"),
            ".quiet.time_zone`",
        ),
        (format!("{slack}topics = ['audit']"), "].topics`"),
        (mail.into(), "].to`"),
    ] {
        let message = parse(&receiver).unwrap_err();
        assert!(message.contains(key) && !message.contains("hunter2"), "{key}: {message}");
    }
}

#[test]
fn quiet_hours_span_midnight_and_follow_dst() {
    let config = parse(
        "name = 'a'\nkind = 'slack'\nurl = 'https://a'\nquiet = { from = '22:00', to = '07:00', \
         time_zone = 'Europe/Berlin' }",
    );
    let quiet = config.unwrap().receivers.remove(0).quiet.unwrap();
    let is_quiet = |at: &str| {
        quiet.contains(Timestamp::from_ms(at.parse::<jiff::Timestamp>().unwrap().as_millisecond()))
    };
    let times = [
        "2026-12-25T20:59Z",
        "2026-12-25T21:00Z",
        "2026-12-26T05:59Z",
        "2026-12-26T06:00Z",
        "2026-07-01T20:00Z",
        "2026-07-01T05:00Z",
    ];
    assert_eq!(times.map(is_quiet), [false, true, true, false, true, false]);
}

#[test]
fn programs_and_pagers_get_requests_only_by_opting_in() {
    for (keys, expected) in [
        ("kind = 'slack'", true),
        ("kind = 'slack'\nseverity = 'critical'", false),
        ("kind = 'slack'\nlabels = 'team=a'", false),
        ("secret = 's'", false),
        ("secret = 's'\ntopics = ['requests']", true),
    ] {
        let config = parse(&format!("name = 'a'\nurl = 'https://a'\n{keys}")).unwrap();
        assert_eq!(config.receivers[0].topics().contains(&Topic::Requests), expected, "{keys}");
    }
}
