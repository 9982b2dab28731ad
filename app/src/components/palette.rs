//! The state and the results of the command palette.

use leptos::{prelude::*, task::spawn_local, wasm_bindgen::JsCast, web_sys::HtmlElement};
use leptos_router::{hooks::use_location, location::Url};
use menagerie_model::znodes::ZnodePath;
use menagerie_routes as routes;
use menagerie_view::fleet::search::SearchOrigin;

use super::SearchRow;
use crate::{
    adaptations::{erased, reactive},
    i18n::{messages, punctuation},
    server_fns,
    state::recent,
};

/// The state that the palette's field and its results share.
#[derive(Clone, Copy)]
pub struct PaletteState {
    /// How often the palette has been opened.
    pub openings: RwSignal<u32>,
    pub term: RwSignal<String>,
    /// The number of options.
    pub count: RwSignal<usize>,
    /// The index of the highlighted option.
    pub active: RwSignal<usize>,
    /// Whether Enter was pressed. It waits for the results of `term`, so that it never opens one of
    /// an earlier term.
    pub is_confirmed: RwSignal<bool>,
}

impl PaletteState {
    pub fn new(openings: RwSignal<u32>) -> Self {
        Self {
            openings,
            term: RwSignal::default(),
            count: RwSignal::new(0),
            active: RwSignal::new(0),
            is_confirmed: RwSignal::new(false),
        }
    }

    pub fn option_id(index: usize) -> String {
        format!("palette-{index}")
    }

    pub fn set_term(self, term: String) {
        self.is_confirmed.set(false);
        self.active.set(0);
        self.term.set(term);
    }

    /// Moves the highlight, wrapping around at both ends.
    pub fn move_by(self, offset: isize) {
        let count = self.count.get_untracked().max(1);
        self.active
            .set((self.active.get_untracked() + count).saturating_add_signed(offset) % count);
    }
}

/// Returns an option's link, unless the palette has been closed.
fn find_option(index: usize) -> Option<HtmlElement> {
    document()
        .query_selector(&format!("[open] #{}", PaletteState::option_id(index)))
        .ok()??
        .dyn_into()
        .ok()
}

pub fn palette_results(state: PaletteState) -> AnyView {
    let location = use_location();
    let rows = RwSignal::new(Vec::<SearchRow>::new());
    let notice = RwSignal::new(String::new());
    let is_loading = RwSignal::new(true);
    let latest = StoredValue::new(0_u32);
    Effect::new(move |_| {
        let term = state.term.get();
        let origin =
            parse_origin(&location.pathname.get_untracked(), &location.search.get_untracked());
        let request = latest.get_value() + 1;
        latest.set_value(request);
        is_loading.set(true);
        spawn_local(async move {
            let result = fetch_rows(term, origin).await;
            // Responses can overtake each other.
            if latest.try_get_value() == Some(request) {
                notice.set(result.as_ref().err().cloned().unwrap_or_default());
                let found = result.unwrap_or_default();
                state.count.set(found.len());
                state.active.set(state.active.get_untracked().min(found.len().saturating_sub(1)));
                rows.set(found);
                is_loading.set(false);
            }
        });
    });
    Effect::new(move |_| {
        let index = state.active.get();
        let should_open = state.is_confirmed.get() && !is_loading.get();
        // The options have rendered by the next frame.
        request_animation_frame(move || match find_option(index) {
            Some(link) if should_open => link.click(),
            Some(link) => link.scroll_into_view_with_bool(false),
            None => {}
        });
    });
    let options = reactive(move || {
        let active = state.active.get();
        rows.get()
            .into_iter()
            .enumerate()
            .map(|(index, row)| option_link(index, row, index == active))
            .collect::<Vec<_>>()
    });
    let status = reactive(move || {
        let text = notice.get();
        (!text.is_empty()).then(|| view! { <p>{text}</p> })
    });
    erased(view! {
        <div
            class="menu"
            id="palette-options"
            role="listbox"
            tabindex="-1"
            aria-label=messages().search.title
            aria-busy=move || is_loading.get().to_string()
        >
            {options}
        </div>
        <div role="status">{status}</div>
    })
}

/// Returns the options, or a sentence on why there are none.
async fn fetch_rows(term: String, origin: SearchOrigin) -> Result<Vec<SearchRow>, String> {
    let text = &messages().search;
    let history = recent();
    let others =
        history.iter().filter(|name| term.trim().is_empty() && name.to_string() != origin.ensemble);
    let mut rows: Vec<_> = others.map(SearchRow::from_recent).collect();
    let hits = server_fns::search(term, origin).await.map_err(|error| {
        let problem = (messages().problem.describe)(&error);
        punctuation().join(&[problem.message, problem.advice])
    })?;
    rows.extend(SearchRow::from_hits(hits, &history));
    if rows.is_empty() {
        Err(format!("{} · {}", text.no_match, text.no_match_detail))
    } else {
        Ok(rows)
    }
}

fn parse_origin(url_path: &str, query: &str) -> SearchOrigin {
    let segments: Vec<_> = routes::strip_base(url_path).split('/').collect();
    let ["", "ensembles", cluster, namespace, name, page @ ..] = segments.as_slice() else {
        return SearchOrigin::default();
    };
    let selected = routes::parse_query::<SearchOrigin>(query).path;
    let path = if page.first() == Some(&"znodes") {
        ZnodePath::or_root(&selected).to_owned()
    } else {
        String::new()
    };
    SearchOrigin { ensemble: Url::unescape(&format!("{cluster}/{namespace}/{name}")), path }
}

fn option_link(
    index: usize,
    SearchRow { href, label, detail }: SearchRow,
    is_active: bool,
) -> impl IntoView {
    view! {
        <a
            role="option"
            id=PaletteState::option_id(index)
            href=href
            tabindex="-1"
            aria-selected=is_active.to_string()
        >
            <strong>{label}</strong>
            <span class="soft">{detail}</span>
        </a>
    }
}
