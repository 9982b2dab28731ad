//! The encoding of page data, both embedded in the document and in later responses. Both use the same JSON deserialiser, because Leptos'
//! own encodings would add two more per type to the bundle.

use leptos::{
    prelude::Resource,
    server::codee::{Decoder, Encoder},
    server_fn::{
        Bytes, ContentType, Decodes, Encodes, Format, FormatType,
        codec::{JsonEncoding, Post},
    },
};
use menagerie_model::error::AppError;
use serde::{Serialize, de::DeserializeOwned};

use super::json::{JsonError, from_str};

/// JSON as text.
pub struct JsonText;

/// The encoding of every server function's response.
pub type JsonCodec = Post<JsonText>;

/// A resource that holds a page's data.
pub type PageResource<T, E = AppError> = Resource<Result<T, E>, JsonText>;

/// Creates a resource that fetches again whenever `source` changes. Server rendering waits for the first result, so the page works without
/// scripts.
pub fn page_resource<S, T, E, F>(
    source: impl Fn() -> S + Send + Sync + 'static,
    fetch: impl Fn(S) -> F + Send + Sync + 'static,
) -> PageResource<T, E>
where
    S: Clone + PartialEq + Send + Sync + 'static,
    T: Serialize + DeserializeOwned + Send + Sync + 'static,
    E: Serialize + DeserializeOwned + Send + Sync + 'static,
    F: Future<Output = Result<T, E>> + Send + 'static,
{
    Resource::new_with_options(source, fetch, true)
}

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

impl<T: Serialize> Encoder<T> for JsonText {
    type Encoded = String;
    type Error = serde_json::Error;

    fn encode(value: &T) -> Result<String, Self::Error> {
        serde_json::to_string(value)
    }
}

impl<T: DeserializeOwned> Decoder<T> for JsonText {
    type Encoded = str;
    type Error = JsonError;

    fn decode(text: &str) -> Result<T, JsonError> {
        from_str(text)
    }
}
