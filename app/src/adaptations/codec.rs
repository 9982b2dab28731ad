//! The encoding of server functions' responses. Leptos' own would add a second deserialiser per
//! type to the bundle.

use leptos::server_fn::{
    Bytes, ContentType, Decodes, Encodes, Format, FormatType,
    codec::{JsonEncoding, Post},
};
use serde::{Serialize, de::DeserializeOwned};

use super::json::{JsonError, from_str};

/// JSON that is encoded by Leptos, and decoded by the smaller deserialiser in `json`.
pub struct JsonText;

/// The encoding of every server function's response.
pub type JsonCodec = Post<JsonText>;

impl ContentType for JsonText {
    const CONTENT_TYPE: &'static str = JsonEncoding::CONTENT_TYPE;
}

impl FormatType for JsonText {
    const FORMAT_TYPE: Format = JsonEncoding::FORMAT_TYPE;
}

impl<T: Serialize> Encodes<T> for JsonText {
    type Error = serde_json::Error;

    fn encode(output: &T) -> Result<Bytes, Self::Error> {
        JsonEncoding::encode(output)
    }
}

impl<T: DeserializeOwned> Decodes<T> for JsonText {
    type Error = JsonError;

    fn decode(bytes: Bytes) -> Result<T, JsonError> {
        from_str(str::from_utf8(&bytes).map_err(|_| JsonError)?)
    }
}
