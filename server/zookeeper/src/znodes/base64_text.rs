//! Serialises znode data as a base64 string, or null.

use base64::{Engine, engine::general_purpose::STANDARD};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de::Error};

pub fn serialize<S: Serializer>(data: &Option<Vec<u8>>, to: S) -> Result<S::Ok, S::Error> {
    data.as_ref().map(|bytes| STANDARD.encode(bytes)).serialize(to)
}

pub fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Option<Vec<u8>>, D::Error> {
    Option::<String>::deserialize(from)?.map(|text| STANDARD.decode(text)).transpose().map_err(D::Error::custom)
}
