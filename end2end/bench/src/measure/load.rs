//! Closed-loop load from wrk: each connection sends its next request as soon as it has a response.

use std::process::Command;

use crate::{BenchResult, BoxError};

/// The request to send and the number of connections.
#[derive(Clone)]
pub struct Target {
    pub url: String,
    pub headers: Vec<String>,
    pub connections: u16,
}

/// The throughput and latency of one run.
#[derive(Clone, Copy, Debug)]
pub struct LoadStats {
    pub per_second: f64,
    pub p50_ms: f64,
    pub p99_ms: f64,
}

/// Runs wrk. Any unsuccessful response fails the run.
pub async fn run(target: &Target, seconds: u16) -> BenchResult<LoadStats> {
    let mut wrk = Command::new("wrk");
    wrk.args(["--latency", "-t1", &format!("-c{}", target.connections), &format!("-d{seconds}s")]);
    wrk.args(target.headers.iter().flat_map(|header| ["-H", header]));
    wrk.arg(&target.url);
    let output = tokio::task::spawn_blocking(move || wrk.output()).await??;
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    if text.contains("Non-2xx") || text.contains("Socket errors") {
        return Err(BoxError::from(format!("wrk reported errors at {}:\n{text}", target.url)));
    }
    parse_output(&text)
        .ok_or_else(|| BoxError::from(format!("could not parse wrk's output:\n{text}")))
}

/// Returns the run with the median request rate.
pub fn median(mut runs: Vec<LoadStats>) -> BenchResult<LoadStats> {
    runs.sort_by(|a, b| a.per_second.total_cmp(&b.per_second));
    runs.get(runs.len() / 2).copied().ok_or_else(|| BoxError::from("nothing was measured"))
}

fn parse_output(text: &str) -> Option<LoadStats> {
    let after =
        |label: &str| text.lines().find_map(|line| line.trim().strip_prefix(label)).map(str::trim);
    let per_second = after("Requests/sec:")?.parse().ok().filter(|rate| *rate > 0.0)?;
    Some(LoadStats {
        per_second,
        p50_ms: parse_ms(after("50%")?)?,
        p99_ms: parse_ms(after("99%")?)?,
    })
}

/// Parses a duration such as `635.00us`, `2.91ms` or `1.20s` into milliseconds.
fn parse_ms(text: &str) -> Option<f64> {
    let unit = text.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.');
    let number: f64 = text.trim_end_matches(unit).parse().ok()?;
    let factor = match unit {
        "us" => 0.001,
        "ms" => 1.0,
        "s" => 1_000.0,
        _ => return None,
    };
    Some(number * factor)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wrk_output_is_parsed() {
        let text = "Running 5s test @ http://127.0.0.1/\n  Latency Distribution\n     50%  \
            635.00us\n     75%  1.01ms\n     90%  1.20ms\n     99%    2.91ms\n  123456 requests in \
            5.00s, 1.2GB read\nRequests/sec:  24691.35\nTransfer/sec:    240.00MB\n";
        let load = parse_output(text).unwrap();
        assert_eq!((load.per_second, load.p50_ms, load.p99_ms), (24_691.35, 0.635, 2.91));
        assert_eq!(parse_ms("1.20s"), Some(1_200.0));
    }
}
