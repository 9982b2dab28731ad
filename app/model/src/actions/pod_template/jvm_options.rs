//! Validates JVM options.
//!
//! Only tuning is allowed. Other options can run commands, load code or turn off ZooKeeper's ACLs,
//! which no role in Menagerie grants.

use super::PodFieldError;

pub const UTF8_OPTION: &str = "-Dfile.encoding=UTF-8";

const MAX_OPTIONS: usize = 40;
const MAX_OPTION_LEN: usize = 100;
const SIZES: [&str; 3] = ["-Xms", "-Xmn", "-Xss"];
const GC_LOGS: [&str; 3] = ["-verbose:gc", "-Xlog:gc", "-Xlog:gc*"];
const PROPERTIES: [&str; 3] = ["user.timezone", "file.encoding", "java.net.preferIPv4Stack"];

/// Returns one option per line, or the first error. They may be separated by any white space.
pub fn check(input: &str) -> Result<String, PodFieldError> {
    let mut options: Vec<&str> = Vec::new();
    for option in input.split_whitespace() {
        if options.len() == MAX_OPTIONS || option.len() > MAX_OPTION_LEN || !is_tuning(option) {
            return Err(PodFieldError::NotAJvmOption { option: option.to_owned() });
        }
        if options.contains(&option) {
            return Err(PodFieldError::Duplicate { key: option.to_owned() });
        }
        options.push(option);
    }
    // The JVM refuses an option that comes before the one that unlocks it.
    options.sort_by_key(|option| !option.starts_with("-XX:+Unlock"));
    Ok(options.join("\n"))
}

/// Returns the option that sets the JVM's encoding. Of several, the JVM takes the last.
pub fn find_encoding(options: &str) -> Option<&str> {
    options.split_whitespace().rfind(|option| option.starts_with("-Dfile.encoding="))
}

pub fn is_tuning(option: &str) -> bool {
    if let Some(flag) = option.strip_prefix("-XX:") {
        return match flag.split_once('=') {
            Some((name, value)) => is_name(name) && is_number(value),
            None => flag.strip_prefix(['+', '-']).is_some_and(is_name),
        };
    }
    if let Some((key, value)) =
        option.strip_prefix("-D").and_then(|property| property.split_once('='))
    {
        return PROPERTIES.contains(&key)
            && value.chars().all(|c| c.is_ascii_alphanumeric() || "/_+-".contains(c));
    }
    GC_LOGS.contains(&option)
        || SIZES.iter().any(|prefix| option.strip_prefix(prefix).is_some_and(is_number))
}

fn is_name(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|c| c.is_ascii_alphanumeric())
}

/// Accepts a decimal number with an optional unit of size.
fn is_number(text: &str) -> bool {
    let digits = text.strip_suffix(['k', 'K', 'm', 'M', 'g', 'G']).unwrap_or(text);
    digits.starts_with(|c: char| c.is_ascii_digit())
        && digits.chars().all(|c| c.is_ascii_digit() || c == '.')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tuning_is_accepted_on_one_line_or_many() {
        let input = "-XX:+UseZGC -XX:MaxGCPauseMillis=50\r\n  -Xms1g\n\
            -XX:+UnlockExperimentalVMOptions -Duser.timezone=Asia/Shanghai";
        let expected = "-XX:+UnlockExperimentalVMOptions\n-XX:+UseZGC\n-XX:MaxGCPauseMillis=50\n\
            -Xms1g\n-Duser.timezone=Asia/Shanghai";
        assert_eq!(check(input).as_deref(), Ok(expected));
    }

    #[test]
    fn options_that_do_more_than_tune_are_refused() {
        for option in [
            "-XX:OnOutOfMemoryError=reboot",
            "-XX:Flags=/data/flags",
            "-javaagent:/data/agent.jar",
            "-Dzookeeper.skipACL=yes",
            "-Duser.timezone=$(SUPER_DIGEST)",
            "-Xlog:gc:file=/data/myid",
            "-Xmx8g",
            "@/data/options",
        ] {
            assert_eq!(check(option), Err(PodFieldError::NotAJvmOption { option: option.into() }));
        }
    }
}
