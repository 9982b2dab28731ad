//! The text form of a toleration, which follows kubectl's taint syntax: `key=value:NoSchedule`,
//! `key:NoExecute`, `key`, or `*` for every taint. `NoExecute` can be followed by a duration, such
//! as `for 300s`.

use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr};

use super::{is_label_value, is_qualified_name};

/// The effect of a taint on pods that don't tolerate it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, EnumString, IntoStaticStr)]
#[strum(const_into_str)]
pub enum TolerationEffect {
    NoSchedule,
    PreferNoSchedule,
    NoExecute,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Toleration {
    /// The taint's key; `None` for any.
    pub key: Option<String>,
    /// The taint's value; `None` for any.
    pub value: Option<String>,
    /// The taint's effect; `None` for any.
    pub effect: Option<TolerationEffect>,
    /// How long the taint is tolerated before the pod is evicted.
    pub seconds: Option<i64>,
}

/// Formats the toleration in the syntax that [`Toleration::parse`] accepts.
impl std::fmt::Display for Toleration {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.key.as_deref().unwrap_or("*"))?;
        if let Some(value) = &self.value {
            write!(f, "={value}")?;
        }
        if let Some(effect) = self.effect {
            write!(f, ":{}", effect.into_str())?;
        }
        match self.seconds {
            Some(seconds) => write!(f, " for {seconds}s"),
            None => Ok(()),
        }
    }
}

impl Toleration {
    /// Parses one line. Returns `None` if it is invalid.
    pub fn parse(line: &str) -> Option<Self> {
        let (taint, seconds) = match line.trim().split_once(" for ") {
            None => (line.trim(), None),
            Some((taint, seconds)) => {
                (taint.trim(), Some(seconds.trim().strip_suffix('s')?.parse::<u32>().ok()?))
            }
        };
        let (pair, effect) = match taint.split_once(':') {
            None => (taint, None),
            Some((pair, effect)) => (pair, Some(effect.parse::<TolerationEffect>().ok()?)),
        };
        let (key, value) = match pair.split_once('=') {
            None => (pair, None),
            Some((key, value)) => (key, Some(value)),
        };
        let key = match key {
            "*" => None,
            key if is_qualified_name(key) => Some(key.to_owned()),
            _ => return None,
        };
        let has_valid_value = value.is_none_or(|value| key.is_some() && is_label_value(value));
        let has_valid_duration = seconds.is_none() || effect == Some(TolerationEffect::NoExecute);
        (has_valid_value && has_valid_duration).then(|| Self {
            key,
            value: value.map(str::to_owned),
            effect,
            seconds: seconds.map(i64::from),
        })
    }
}
