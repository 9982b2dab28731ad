//! The resource that holds a page's data.
//!
//! Leptos compiles a resource's memo, task and storage again for each type of source, value and
//! future. Here all three are erased, so all pages share one copy, and [`PageResource`] restores
//! the value's type.

use std::{
    any::Any,
    convert::Infallible,
    sync::{Arc, Mutex},
};

use futures::future::BoxFuture;
use leptos::{
    prelude::{FromServerFnError, Get, Resource, ServerFnErrorErr},
    server::codee::{Decoder, Encoder},
};
use menagerie_model::error::AppError;
use serde::{Serialize, de::DeserializeOwned};

use super::{codec::JsonText, error::CallError, json};
use crate::busy::Busy;

/// A resource that holds a page's data. Await it to read the data.
pub struct PageResource<T, E = AppError> {
    resource: Resource<Payload, JsonText>,
    read: fn(&Payload) -> Result<T, E>,
}

/// Creates a resource that fetches again whenever `source` changes. Server rendering waits for the
/// first result, so the page works without scripts.
pub fn page_resource<S, T, E, F>(
    source: impl Fn() -> S + Send + Sync + 'static,
    fetch: impl Fn(S) -> F + Clone + Send + Sync + 'static,
) -> PageResource<T, E>
where
    S: Clone + PartialEq + Send + Sync + 'static,
    Result<T, E>: Clone + Serialize + DeserializeOwned + Send + Sync + 'static,
    CallError<E>: FromServerFnError,
    F: Future<Output = Result<T, E>> + Send + 'static,
{
    PageResource {
        resource: erased_resource(Box::new(move || {
            Arc::new(Call { source: source(), fetch: fetch.clone() })
        })),
        // Only a document from another release of the server can have data of another shape.
        read: |payload| {
            payload.read().unwrap_or_else(|| {
                Err(CallError::<E>::from_server_fn_error(ServerFnErrorErr::Deserialization(
                    String::new(),
                ))
                .0)
            })
        },
    }
}

fn erased_resource(
    request: Box<dyn Fn() -> Arc<dyn Request> + Send + Sync>,
) -> Resource<Payload, JsonText> {
    let previous = Mutex::new(None::<Arc<dyn Request>>);
    let fetch = move |request: Arc<dyn Request>| {
        // The same request again is a poll, which the user isn't waiting for.
        let last = previous.lock().ok().and_then(|mut previous| previous.replace(request.clone()));
        let is_new = last.is_none_or(|last| last.ne(&request));
        let data = request.fetch();
        async move {
            let _busy = is_new.then(Busy::begin);
            data.await
        }
    };
    Resource::new_with_options(request, fetch, true)
}

impl<T, E> PageResource<T, E> {
    /// Fetches the data again, although the source is unchanged.
    pub fn refetch(&self) {
        self.resource.refetch();
    }

    /// Returns the last result and tracks it, or `None` before the first. The server doesn't wait,
    /// so the fetch must not either.
    pub fn latest(&self) -> Option<Result<T, E>> {
        // Read through the resource itself, this would warn about the missing suspense boundary.
        (*self.resource).try_get().flatten().map(|payload| (self.read)(&payload))
    }
}

impl<T, E> Clone for PageResource<T, E> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<T, E> Copy for PageResource<T, E> {}

impl<T: 'static, E: 'static> IntoFuture for PageResource<T, E> {
    type IntoFuture = BoxFuture<'static, Self::Output>;
    type Output = Result<T, E>;

    fn into_future(self) -> Self::IntoFuture {
        Box::pin(async move { (self.read)(&self.resource.await) })
    }
}

/// A [`Call`] of any type.
trait Request: Any + Send + Sync {
    fn has_same_source(&self, other: &dyn Any) -> bool;
    fn fetch(&self) -> BoxFuture<'static, Payload>;
}

impl PartialEq for dyn Request {
    fn eq(&self, other: &Self) -> bool {
        self.has_same_source(other)
    }
}

/// One value of a resource's source, with the function that fetches its data.
struct Call<S, C> {
    source: S,
    fetch: C,
}

impl<S, C, F> Request for Call<S, C>
where
    S: Clone + PartialEq + Send + Sync + 'static,
    C: Fn(S) -> F + Send + Sync + 'static,
    F: Future<Output: Data> + Send + 'static,
{
    fn has_same_source(&self, other: &dyn Any) -> bool {
        other.downcast_ref::<Self>().is_some_and(|other| other.source == self.source)
    }

    fn fetch(&self) -> BoxFuture<'static, Payload> {
        let data = (self.fetch)(self.source.clone());
        Box::pin(async move { Payload::Fetched(Arc::new(data.await)) })
    }
}

/// A page's data of any type.
trait Data: Any + Send + Sync {
    fn to_json(&self) -> serde_json::Result<String>;
}

impl<T: Serialize + Send + Sync + 'static> Data for T {
    fn to_json(&self) -> serde_json::Result<String> {
        // The constant condition keeps the serialisers out of the bundle.
        if cfg!(feature = "ssr") {
            serde_json::to_string(self)
        } else {
            Err(serde::ser::Error::custom("only the server embeds data"))
        }
    }
}

#[derive(Clone)]
enum Payload {
    Fetched(Arc<dyn Data>),
    /// The JSON that the browser found in the document.
    Embedded(Arc<str>),
}

impl Payload {
    fn read<T: Clone + DeserializeOwned + 'static>(&self) -> Option<T> {
        match self {
            Self::Fetched(data) => <dyn Any>::downcast_ref(&**data).cloned(),
            // The constant condition keeps the deserialisers out of the server.
            Self::Embedded(_) if cfg!(feature = "ssr") => None,
            Self::Embedded(text) => json::from_str(text).ok(),
        }
    }
}

impl Encoder<Payload> for JsonText {
    type Encoded = String;
    type Error = serde_json::Error;

    fn encode(payload: &Payload) -> Result<String, Self::Error> {
        match payload {
            Payload::Fetched(data) => data.to_json().map(swap_quotes),
            Payload::Embedded(text) => Ok(swap_quotes(text.to_string())),
        }
    }
}

impl Decoder<Payload> for JsonText {
    type Encoded = str;
    type Error = Infallible;

    fn decode(text: &str) -> Result<Payload, Infallible> {
        Ok(Payload::Embedded(swap_quotes(text.to_owned()).into()))
    }
}

/// Exchanges double and single quotes. A second call restores the text.
///
/// Leptos embeds the JSON in a string literal. Escaping each of its double quotes took a sixth of
/// the fleet page's time.
fn swap_quotes(text: String) -> String {
    let length = text.len();
    let mut bytes = text.into_bytes();
    // Eight bytes at a time, because rustc doesn't vectorize loops when it optimizes for size.
    bytes.resize(length.next_multiple_of(8), 0);
    for chunk in bytes.as_chunks_mut().0 {
        let word = u64::from_ne_bytes(*chunk);
        let quotes = bytes_equal_to(word, b'"') | bytes_equal_to(word, b'\'');
        *chunk = (word ^ (quotes * u64::from(b'"' ^ b'\''))).to_ne_bytes();
    }
    bytes.truncate(length);
    // Only ASCII characters have changed, so this can't fail.
    String::from_utf8(bytes).unwrap_or_default()
}

/// Returns a word whose bytes are 1 where `word` has `byte`, and 0 elsewhere.
const fn bytes_equal_to(word: u64, byte: u8) -> u64 {
    const ONES: u64 = u64::from_ne_bytes([1; 8]);
    const LOW_BITS: u64 = ONES * 0x7f;
    let difference = word ^ (ONES * byte as u64);
    // The sum carries into the high bit of each byte that has a low bit set.
    !(((difference & LOW_BITS) + LOW_BITS) | difference | LOW_BITS) >> 7
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;

    use super::*;

    fn request(source: u8) -> Arc<dyn Request> {
        Arc::new(Call { source, fetch: |source: u8| async move { vec![source] } })
    }

    #[test]
    fn requests_are_equal_if_their_sources_are() {
        assert!(request(1).eq(&request(1)));
        assert!(request(1).ne(&request(2)));
    }

    #[test]
    fn fetched_data_keeps_its_type_and_json() {
        let payload = request(7).fetch().now_or_never().unwrap();
        assert_eq!(payload.read(), Some(vec![7_u8]));
        assert_eq!(JsonText::encode(&payload).unwrap(), "[7]");
    }

    #[test]
    fn swap_changes_only_quotes_at_any_offset() {
        for other in ('\0'..='\u{7ff}').filter(|other| !['"', '\''].contains(other)) {
            for padding in (0..8).map(|length| " ".repeat(length)) {
                assert_eq!(
                    swap_quotes(format!("{padding}{other}\"{other}'")),
                    format!("{padding}{other}'{other}\"")
                );
            }
        }
    }

    #[test]
    fn embedded_text_keeps_its_quotes() {
        let text = r#"it's "引号" \' \" </script>"#;
        let encoded = JsonText::encode(&Payload::Fetched(Arc::new(text))).unwrap();
        let Ok(Payload::Embedded(embedded)) = JsonText::decode(&encoded) else {
            panic!("not embedded")
        };
        assert_eq!(json::from_str::<String>(&embedded).unwrap(), text);
    }
}
