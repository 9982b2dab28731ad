//! Fuzzes the parsers for `srvr`, `mntr`, `conf`, `cons`, `dump` and `/zookeeper/config`. Every
//! parser gets every input.

#![no_main]

use menagerie_zookeeper::{clients, conf, config, mntr, srvr};

/// The longest excerpt that an error may quote from an unrecognised response.
const MAX_QUOTED_CHARS: usize = 80;

libfuzzer_sys::fuzz_target!(|text: &str| {
    // A later release may add lines.
    let extended = format!("{text}\nzk_added_later\t1\n");
    let check_quote =
        |quote: &str| assert!(text.starts_with(quote) && quote.chars().count() <= MAX_QUOTED_CHARS);

    match srvr::parse(text) {
        Ok(reply @ srvr::Reply::Serving(..)) => {
            // Also fails for NaN.
            assert_eq!(srvr::parse(&extended), Ok(reply));
        }
        Ok(_) => {}
        Err(error) => check_quote(&error.0),
    }
    match mntr::parse(text) {
        // A trailing carriage return would combine with the added line feed into a line ending.
        Ok(reply @ mntr::Reply::Mntr(_)) if !text.ends_with('\r') => {
            assert_eq!(mntr::parse(&extended), Ok(reply))
        }
        Ok(_) => {}
        Err(error) => check_quote(&error.0),
    }
    match conf::parse(text) {
        Ok(reply @ conf::Reply::Serving(_)) if !text.ends_with('\r') => {
            assert_eq!(conf::parse(&extended), Ok(reply))
        }
        Ok(_) => {}
        Err(error) => check_quote(&error.0),
    }

    let connections = clients::parse_cons(text);
    assert!(
        connections
            .iter()
            .all(|connection| connection.session != 0 && text.contains(&connection.address))
    );
    let paths: usize = clients::PathsBySession::from_dump(text)
        .map_or(0, |paths| paths.iter().map(|(_, session)| session.paths.len()).sum());
    assert!(paths <= text.matches("\n\t").count());

    if let Some(config) = config::parse(text) {
        check_quorum(&config);
    }
});

/// Checks ZooKeeper's core invariant: two disjoint sets of servers never both have a quorum.
fn check_quorum(config: &config::EnsembleConfig) {
    let mut ids: Vec<_> = config.servers.iter().map(|server| server.myid).collect();
    assert!(ids.is_sorted());
    ids.dedup();
    for split in 0..=ids.len() {
        let (some, others) = ids.split_at(split);
        assert!(!(config.votes.has_quorum(some) && config.votes.has_quorum(others)), "{config:?}");
        assert_eq!(config.votes.fault_tolerance(some).is_some(), config.votes.has_quorum(some));
    }
}
