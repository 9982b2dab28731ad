//! Large pieces of cached HTML that a response sends straight from the cache.
//!
//! Leptos copies a page's HTML several times on its way to the response. So it renders only a placeholder for each fragment, which the
//! server replaces in the response's body. A placeholder is an HTML comment, so escaped text can't contain one.

use std::sync::Arc;

use bytes::Bytes;
use parking_lot::Mutex;

/// The fragments of one response, as a context of its page.
#[derive(Clone, Default)]
pub struct Fragments(Arc<Mutex<Vec<Arc<str>>>>);

impl Fragments {
    /// Adds a fragment and returns its placeholder.
    pub(crate) fn add(&self, html: Arc<str>) -> String {
        let mut fragments = self.0.lock();
        fragments.push(html);
        placeholder(fragments.len() - 1)
    }

    /// Splits a chunk of the body at its placeholders, and puts the fragments between the parts. Leptos never splits an element's HTML
    /// between chunks.
    pub fn expand(&self, chunk: &Bytes) -> Vec<Bytes> {
        let fragments = self.0.lock();
        let find = |(index, html)| {
            let placeholder = placeholder(index);
            memchr::memmem::find(chunk, placeholder.as_bytes()).map(|start| (start..start + placeholder.len(), html))
        };
        let mut found: Vec<_> = fragments.iter().enumerate().filter_map(find).collect();
        found.sort_by_key(|(range, _)| range.start);
        let mut parts = Vec::new();
        let mut end = 0;
        for (range, html) in found {
            parts.extend([chunk.slice(end..range.start), Bytes::from_owner(Arc::<[u8]>::from(Arc::clone(html)))]);
            end = range.end;
        }
        parts.push(chunk.slice(end..));
        parts
    }
}

fn placeholder(index: usize) -> String {
    format!("<!--fragment {index}-->")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn expand(fragments: &Fragments, chunk: String) -> String {
        String::from_utf8(fragments.expand(&chunk.into()).concat()).unwrap()
    }

    #[test]
    fn placeholders_are_replaced_in_any_order() {
        let fragments = Fragments::default();
        let [first, _unused, last] = ["<p>一</p>", "<hr>", "<p>2</p>"].map(|html| fragments.add(html.into()));
        assert_eq!(expand(&fragments, format!("{last}<br>{first}")), "<p>2</p><br><p>一</p>");
        assert_eq!(expand(&fragments, "<p>no placeholder</p>".into()), "<p>no placeholder</p>");
    }

    #[test]
    fn placeholder_of_another_response_is_left_alone() {
        let placeholder = Fragments::default().add("<p>secret</p>".into());
        assert_eq!(expand(&Fragments::default(), placeholder.clone()), placeholder);
    }
}
