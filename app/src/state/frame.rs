//! The ensemble whose frame surrounds the page. The frame holds the only event stream, so its pages
//! read their updates here.

use leptos::prelude::*;
use menagerie_model::EnsembleName;
use menagerie_view::ensemble::page::EnsemblePage;

use super::use_live;
use crate::server_fns::{PageResource, RawError};

/// The state that an ensemble's pages share.
#[derive(Clone, Copy)]
pub struct Frame {
    /// The name in the URL.
    pub name: Memo<EnsembleName>,
    /// The ensemble as it was when the frame opened.
    pub page: PageResource<EnsemblePage, RawError>,
    /// The last update. `None` on the server, and before the first event.
    pub latest: RwSignal<Option<EnsemblePage>>,
    /// Whether the ensemble was deleted, or hidden from the viewer, since the frame opened.
    pub is_gone: RwSignal<bool>,
}

impl Frame {
    /// Returns `loaded` with its updates, marked as unknown while the stream is lost.
    pub fn follow(self, loaded: EnsemblePage) -> Signal<EnsemblePage> {
        let live = use_live();
        let current = Memo::new(move |_| {
            // The frame stays when the user goes to another ensemble.
            let latest = self
                .latest
                .try_get()
                .flatten()
                .filter(|latest| latest.status.name == loaded.status.name);
            let page = latest.unwrap_or_else(|| loaded.clone());
            match live.lost_since() {
                Some(since) => page.unknown_since(since),
                None => page,
            }
        });
        current.into()
    }

    /// Returns the filter that limits operations or audit events to this ensemble. Without the
    /// quotes, `zk` would also match `zk-2`.
    pub fn filter(self) -> String {
        self.name.try_with(|name| format!("\"{name}\"")).unwrap_or_default()
    }
}

/// Returns the frame, or `None` on a page outside an ensemble.
pub fn use_frame() -> Option<Frame> {
    use_context()
}
