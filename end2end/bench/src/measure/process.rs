//! Process statistics from `/proc`.

use std::{fs, pin::pin, time::Duration};

use tokio::time::sleep;

use crate::{BenchResult, BoxError};

/// The unit of the counters in `/proc/PID/stat`, which is the same on every current Linux.
const TICK: Duration = Duration::from_millis(10);
const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// Returns the CPU time used so far.
pub fn cpu_time(pid: u32) -> BenchResult<Duration> {
    let stat = fs::read_to_string(format!("/proc/{pid}/stat"))?;
    // The second field is a name that may contain spaces, so splitting starts at the third.
    let fields: Vec<&str> = stat
        .rsplit_once(')')
        .map(|(_, rest)| rest.split_whitespace().collect())
        .unwrap_or_default();
    let ticks = |field: usize| fields.get(field - 3).and_then(|text| text.parse::<u32>().ok());
    let (user, system) = ticks(14).zip(ticks(15)).ok_or("no such process")?;
    Ok(TICK * (user + system))
}

/// Starts over with the kernel's record of the highest resident memory, which misses no short peak.
pub fn reset_peak(pid: u32) -> BenchResult {
    Ok(fs::write(format!("/proc/{pid}/clear_refs"), "5")?)
}

/// Returns the highest resident memory in MB.
pub fn peak_mb(pid: u32) -> BenchResult<f64> {
    status_mb(pid, "VmHWM:")
}

/// Returns the resident memory in MB.
pub fn resident_mb(pid: u32) -> BenchResult<f64> {
    status_mb(pid, "VmRSS:")
}

fn status_mb(pid: u32, key: &str) -> BenchResult<f64> {
    let status = fs::read_to_string(format!("/proc/{pid}/status"))?;
    let line = status.lines().find_map(|line| line.strip_prefix(key)).ok_or("no such process")?;
    let kb: f64 = line.trim().trim_end_matches(" kB").parse()?;
    Ok(kb * 1_024.0 / 1e6)
}

/// Runs `work` and also returns the process's peak resident memory during that time, in MB.
pub async fn with_peak_memory<T>(
    pid: u32,
    work: impl Future<Output = BenchResult<T>>,
) -> BenchResult<(T, f64)> {
    let mut work = pin!(work);
    let mut peak = 0.0;
    loop {
        tokio::select! {
            result = &mut work => return result.map(|result| (result, peak)),
            () = sleep(POLL_INTERVAL) => peak = f64::max(peak, resident_mb(pid)?),
        }
    }
}

/// Returns the one-minute load average.
pub fn load_average() -> BenchResult<String> {
    let text = fs::read_to_string("/proc/loadavg")?;
    text.split(' ').next().map(str::to_owned).ok_or_else(|| BoxError::from("no load average"))
}
