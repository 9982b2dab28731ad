//! A JSON deserialiser optimised for code size.
//!
//! `serde_json` is built for speed and precise errors, and repeats its parser in every struct's
//! deserialiser, which would make up a fifth of the bundle. Here it parses once into a `Value`, and
//! each struct only walks that tree.

#[cfg(test)]
mod tests;

use std::{fmt, slice};

use serde::de::{
    self, DeserializeOwned, DeserializeSeed, Deserializer, EnumAccess, MapAccess, SeqAccess,
    VariantAccess, Visitor,
};
use serde_json::{Value, map};

/// JSON that the page doesn't expect. It has no position, because only a different server release
/// produces such JSON.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("unexpected JSON")]
pub struct JsonError;

type Result<T> = std::result::Result<T, JsonError>;

/// Deserialises a JSON string.
pub fn from_str<T: DeserializeOwned>(text: &str) -> Result<T> {
    T::deserialize(Json::from_value(&parse_tree(text)?))
}

fn parse_tree(text: &str) -> Result<Value> {
    serde_json::from_str(text).map_err(|_| JsonError)
}

impl de::Error for JsonError {
    fn custom<T: fmt::Display>(_: T) -> Self {
        Self
    }
}

/// A JSON value or, if `key` is set, an object's key.
#[derive(Clone, Copy)]
struct Json<'a> {
    value: &'a Value,
    key: Option<&'a str>,
}

struct Items<'a>(slice::Iter<'a, Value>);

/// An object's entries.
struct Entries<'a> {
    remaining: map::Iter<'a>,
    /// The value of the last key read.
    value: &'a Value,
}

/// A variant of an enum.
struct Variant<'a> {
    name: Json<'a>,
    content: Json<'a>,
}

impl<'a> Json<'a> {
    const fn from_value(value: &'a Value) -> Self {
        Self { value, key: None }
    }

    const fn from_key(key: &'a str) -> Self {
        Self { value: &Value::Null, key: Some(key) }
    }

    fn text(self) -> Option<&'a str> {
        self.key.or(self.value.as_str())
    }

    fn unsigned(self) -> Option<u64> {
        self.value.as_u64().or_else(|| self.key?.parse().ok())
    }

    fn signed(self) -> Option<i64> {
        self.value.as_i64().or_else(|| self.key?.parse().ok())
    }

    fn items(self) -> Option<Items<'a>> {
        Some(Items(self.value.as_array()?.iter()))
    }

    fn entries(self) -> Option<Entries<'a>> {
        Some(Entries { remaining: self.value.as_object()?.iter(), value: &Value::Null })
    }

    /// Reads a variant: either a bare name, or an object with the name as its only key.
    fn variant(self) -> Option<Variant<'a>> {
        let Some(mut entries) = self.entries() else {
            return Some(Variant { name: self, content: Self::from_value(&Value::Null) });
        };
        let name = entries.next_key()?;
        Some(Variant { name, content: Self::from_value(entries.value) })
    }
}

impl<'a> Entries<'a> {
    fn next_key(&mut self) -> Option<Json<'a>> {
        let (key, value) = self.remaining.next()?;
        self.value = value;
        Some(Json::from_key(key))
    }
}

/// Defines `deserialize_*` methods that each accept one kind of value and pass it to the visitor.
macro_rules! deserialize_methods {
    ($($visit:ident($take:expr): $($method:ident($($unused:ty),*))*;)*) => { $($(
        fn $method<V: Visitor<'de>>(self, $(_: $unused,)* visitor: V) -> Result<V::Value> {
            visitor.$visit($take(self).ok_or(JsonError)?)
        }
    )*)* };
}

impl<'de> Deserializer<'de> for Json<'_> {
    type Error = JsonError;

    deserialize_methods! {
        visit_bool(|json: Self| json.value.as_bool()): deserialize_bool();
        visit_u64(Self::unsigned):
            deserialize_u8() deserialize_u16() deserialize_u32() deserialize_u64();
        visit_i64(Self::signed):
            deserialize_i8() deserialize_i16() deserialize_i32() deserialize_i64();
        visit_f64(|json: Self| json.value.as_f64()): deserialize_f32() deserialize_f64();
        visit_str(Self::text):
            deserialize_char() deserialize_str() deserialize_string() deserialize_identifier();
        visit_seq(Self::items):
            deserialize_seq() deserialize_tuple(usize)
            deserialize_tuple_struct(&'static str, usize)
            deserialize_bytes() deserialize_byte_buf();
        visit_map(Self::entries):
            deserialize_map() deserialize_struct(&'static str, &'static [&'static str]);
        visit_enum(Self::variant): deserialize_enum(&'static str, &'static [&'static str]);
        visit_newtype_struct(Some): deserialize_newtype_struct(&'static str);
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value> {
        if self.value.is_null() { visitor.visit_none() } else { visitor.visit_some(self) }
    }

    fn deserialize_unit<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value> {
        self.value.as_null().ok_or(JsonError).and_then(|()| visitor.visit_unit())
    }

    fn deserialize_unit_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        visitor: V,
    ) -> Result<V::Value> {
        self.deserialize_unit(visitor)
    }

    fn deserialize_ignored_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value> {
        visitor.visit_unit()
    }

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value> {
        match self.value {
            Value::Null if self.key.is_none() => visitor.visit_unit(),
            Value::Bool(_) => self.deserialize_bool(visitor),
            Value::Number(number) if number.is_u64() => self.deserialize_u64(visitor),
            Value::Number(number) if number.is_i64() => self.deserialize_i64(visitor),
            Value::Number(_) => self.deserialize_f64(visitor),
            Value::Null | Value::String(_) => self.deserialize_str(visitor),
            Value::Array(_) => self.deserialize_seq(visitor),
            Value::Object(_) => self.deserialize_map(visitor),
        }
    }
}

impl<'de> SeqAccess<'de> for Items<'_> {
    type Error = JsonError;

    fn next_element_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>> {
        self.0.next().map(|item| seed.deserialize(Json::from_value(item))).transpose()
    }
}

impl<'de> MapAccess<'de> for Entries<'_> {
    type Error = JsonError;

    fn next_key_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>> {
        self.next_key().map(|key| seed.deserialize(key)).transpose()
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value> {
        seed.deserialize(Json::from_value(self.value))
    }
}

impl<'de, 'a> EnumAccess<'de> for Variant<'a> {
    type Error = JsonError;
    type Variant = Json<'a>;

    fn variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<(S::Value, Json<'a>)> {
        Ok((seed.deserialize(self.name)?, self.content))
    }
}

impl<'de> VariantAccess<'de> for Json<'_> {
    type Error = JsonError;

    fn unit_variant(self) -> Result<()> {
        Ok(())
    }

    fn newtype_variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<S::Value> {
        seed.deserialize(self)
    }

    fn tuple_variant<V: Visitor<'de>>(self, _: usize, visitor: V) -> Result<V::Value> {
        self.deserialize_seq(visitor)
    }

    fn struct_variant<V: Visitor<'de>>(
        self,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value> {
        self.deserialize_map(visitor)
    }
}
