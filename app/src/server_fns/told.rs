//! How answers are written for the page, in its document and later: as JSON, which one reader reads. With the framework's own encodings a browser would
//! load two more for each type.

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

use super::json::{Unreadable, read};

/// JSON as text.
pub struct JsonText;

/// The encoding of every answer to a page.
pub type Told = Post<JsonText>;

/// What a page has asked for.
pub type Asked<T, E = AppError> = Resource<Result<T, E>, JsonText>;

/// Asks, and again whenever `source` changes. The document waits for the first answer, so that it reads without scripts.
pub fn ask<S, T, E, F>(source: impl Fn() -> S + Send + Sync + 'static, fetch: impl Fn(S) -> F + Send + Sync + 'static) -> Asked<T, E>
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
    type Error = Unreadable;

    fn decode(bytes: Bytes) -> Result<T, Unreadable> {
        read(str::from_utf8(&bytes).map_err(|_| Unreadable)?)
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
    type Error = Unreadable;

    fn decode(text: &str) -> Result<T, Unreadable> {
        read(text)
    }
}
