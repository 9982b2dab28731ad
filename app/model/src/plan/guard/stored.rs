//! Stores a subject's facts under their own names, as if all were variants of [`GuardFact`].
//!
//! `#[serde(untagged)]` would write the same JSON. But it replaces every error by one that names no
//! cause, so neither the log of an unreadable row nor the test of stored variants could tell what
//! is wrong.

use std::fmt;

use serde::{
    Deserialize, Deserializer, Serialize, Serializer,
    de::{DeserializeSeed, EnumAccess, Error, IntoDeserializer, VariantAccess, Visitor},
    forward_to_deserialize_any,
};

use super::GuardFact;

macro_rules! subjects {
    ($($subject:ident),*) => {
        impl Serialize for GuardFact {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                match self {
                    $(Self::$subject(fact) => fact.serialize(serializer),)*
                    _ => Self::serialize(self, serializer),
                }
            }
        }

        /// Offers the variant to each enum in turn, until one takes it.
        fn read<'de, V: VariantAccess<'de>>(offer: &mut Offer<V>) -> Result<GuardFact, V::Error> {
            let mut result = GuardFact::deserialize(&mut *offer);
            $(if offer.content.is_some() {
                result = Deserialize::deserialize(&mut *offer).map(GuardFact::$subject);
            })*
            result
        }
    };
}

subjects!(
    Restart,
    Scale,
    Create,
    Delete,
    Upgrade,
    Settings,
    PodTemplate,
    Scheduling,
    Preflight,
    Stop,
    Repair,
    Replace
);

impl<'de> Deserialize<'de> for GuardFact {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_enum("GuardFact", &[], FactVisitor)
    }
}

struct FactVisitor;

impl<'de> Visitor<'de> for FactVisitor {
    type Value = GuardFact;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("enum GuardFact")
    }

    fn visit_enum<A: EnumAccess<'de>>(self, data: A) -> Result<GuardFact, A::Error> {
        let (name, content) = data.variant()?;
        let mut offer = Offer { name, content: Some(content), other_names: Vec::new() };
        let result = read(&mut offer);
        if offer.content.is_none() {
            return result;
        }
        Err(Error::custom(format_args!(
            "unknown variant `{}`, expected one of `{}`",
            offer.name,
            offer.other_names.join("`, `")
        )))
    }
}

/// A variant whose name has been read. An enum that has a variant of this name takes the content.
struct Offer<V> {
    name: String,
    content: Option<V>,
    /// The variants of the enums that have declined.
    other_names: Vec<&'static str>,
}

impl<'de, V: VariantAccess<'de>> Deserializer<'de> for &mut Offer<V> {
    type Error = V::Error;

    fn deserialize_enum<T: Visitor<'de>>(
        self,
        _: &str,
        names: &'static [&'static str],
        visitor: T,
    ) -> Result<T::Value, V::Error> {
        if names.contains(&self.name.as_str()) {
            return visitor.visit_enum(self);
        }
        self.other_names.extend(names);
        Err(Error::custom("not a variant of this enum"))
    }

    fn deserialize_any<T: Visitor<'de>>(self, _: T) -> Result<T::Value, V::Error> {
        Err(Error::custom("the facts of a subject must be an enum"))
    }

    forward_to_deserialize_any! {
        <T: Visitor<'de>>
        bool i8 i16 i32 i64 u8 u16 u32 u64 f32 f64 char str string bytes byte_buf option unit unit_struct newtype_struct seq tuple
        tuple_struct map struct identifier ignored_any
    }
}

impl<'de, V: VariantAccess<'de>> EnumAccess<'de> for &mut Offer<V> {
    type Error = V::Error;
    type Variant = V;

    fn variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<(S::Value, V), V::Error> {
        let content =
            self.content.take().ok_or_else(|| Error::custom("the variant was read before"))?;
        Ok((seed.deserialize(self.name.as_str().into_deserializer())?, content))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use serde_json::{from_value, json};

    use super::*;
    use crate::actions::{restart::RestartFact, size::ScaleFact};

    #[test]
    fn fact_is_stored_without_its_subject() {
        for (fact, stored) in [
            (GuardFact::StateUnknown, json!("StateUnknown")),
            (RestartFact::CannotPause.into(), json!("NotHeldBack")),
            (
                ScaleFact::TemporarilyEven { voters: 4 }.into(),
                json!({"EvenOnTheWay": {"voters": 4}}),
            ),
        ] {
            assert_eq!(json!(fact), stored);
            assert_eq!(from_value::<GuardFact>(stored).unwrap(), fact);
        }
    }

    #[test]
    fn error_within_a_fact_names_its_cause() {
        let error = from_value::<GuardFact>(json!({"EvenOnTheWay": {}})).unwrap_err();
        assert_eq!(error.to_string(), "missing field `voters`");
    }

    /// The first subject with a name would read the facts of all others.
    #[test]
    fn no_two_facts_share_a_name() {
        let error = from_value::<GuardFact>(json!("?")).unwrap_err().to_string();
        let names: Vec<_> = error.split('`').skip(3).step_by(2).collect();
        assert!(names.contains(&"StateUnknown") && names.contains(&"NodeLost"), "{error}");
        assert_eq!(BTreeSet::from_iter(&names).len(), names.len(), "{error}");
    }
}
