//! A value broadcast to many subscribers, which is stored once and serialised to JSON once.

use std::{
    ops::Deref,
    sync::{Arc, OnceLock},
};

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::value::{RawValue, to_raw_value};

/// A reference-counted value with cached JSON. Cloning is cheap.
#[derive(Debug)]
pub struct Shared<T>(Arc<Inner<T>>);

#[derive(Debug)]
struct Inner<T> {
    value: T,
    /// Holds `None` if serialisation failed. Each later attempt then repeats it to get the error.
    json: OnceLock<Option<Box<RawValue>>>,
}

impl<T> Shared<T> {
    pub fn new(value: T) -> Self {
        Self(Arc::new(Inner { value, json: OnceLock::new() }))
    }

    /// Returns whether both point to the same allocation, without comparing the values.
    pub fn ptr_eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}

impl<T> Clone for Shared<T> {
    fn clone(&self) -> Self {
        Self(self.0.clone())
    }
}

impl<T> Deref for Shared<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0.value
    }
}

impl<T: PartialEq> PartialEq for Shared<T> {
    fn eq(&self, other: &Self) -> bool {
        self.ptr_eq(other) || self.0.value == other.0.value
    }
}

impl<T: Eq> Eq for Shared<T> {}

impl<T: Serialize> Serialize for Shared<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self.0.json.get_or_init(|| to_raw_value(&self.0.value).ok()) {
            Some(json) => json.serialize(serializer),
            None => self.0.value.serialize(serializer),
        }
    }
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for Shared<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        T::deserialize(deserializer).map(Self::new)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shared_round_trips_like_inner_value() {
        let value = vec![Some("a \"quoted\" word".to_owned()), None];
        let shared = Shared::new(value.clone());
        let json = serde_json::to_string(&Ok::<_, ()>(shared.clone())).unwrap();
        assert_eq!(json, serde_json::to_string(&Ok::<_, ()>(value.clone())).unwrap());
        assert_eq!(serde_json::to_string(&shared).unwrap(), serde_json::to_string(&value).unwrap());
        let parsed: Result<Shared<Vec<Option<String>>>, ()> = serde_json::from_str(&json).unwrap();
        assert_eq!(parsed.unwrap(), shared);
    }
}
