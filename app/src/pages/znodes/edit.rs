//! Changes znodes without leaving the explorer: an editor in place, dialogs, and a toast with Undo.
//!
//! They post the forms of [`super::znode_change`] in the background. Only this file and [`draft`]
//! load with the page.

mod acl_rows;
mod code_mirror;
mod dialog;
mod draft;
mod editor;
pub(super) mod post;
mod review;
mod selection;
mod stale;
mod toast;

use leptos::{
    prelude::*, task::spawn_local, wasm_bindgen::JsCast, wasm_split::SplitLoaderError,
    web_sys::HtmlElement,
};
use menagerie_model::{EnsembleName, znodes::ZnodePath};
use menagerie_view::znodes::change::action::ZnodeAction;

use crate::{
    adaptations::{erased, on_demand, reactive},
    busy::Busy,
    i18n::messages,
    ui::{Icon, IconName, Note, Shape},
};

pub use self::draft::{Draft, OtherDrafts, UnsavedDraft};

/// The result of a change, for the explorer to show.
#[derive(Clone, Debug)]
pub struct Changed {
    /// The znodes that were created, written, moved or deleted.
    pub paths: Vec<ZnodePath>,
    pub select: ZnodePath,
}

/// The handle through which the explorer starts changes.
#[derive(Clone, Copy)]
pub struct Editing {
    name: Signal<EnsembleName>,
    on_change: Callback<Changed>,
    dialog: RwSignal<Option<ViewFn>>,
    toast: RwSignal<Option<ViewFn>>,
}

enum Command {
    Open(ZnodeAction, Vec<ZnodePath>),
    Undo(i64),
}

impl Editing {
    /// Creates the handle, and provides it as a context.
    pub fn provide(name: Signal<EnsembleName>, on_change: Callback<Changed>) -> Self {
        let editing =
            Self { name, on_change, dialog: RwSignal::new(None), toast: RwSignal::new(None) };
        provide_context(editing);
        editing
    }

    /// Opens the editor for a write, and a dialog for any other action. Only a deletion takes
    /// several paths.
    pub fn open(self, action: ZnodeAction, paths: Vec<ZnodePath>) {
        self.run(Command::Open(action, paths));
    }

    pub fn undo(self, number: i64) {
        self.run(Command::Undo(number));
    }

    fn run(self, command: Command) {
        // The constant condition keeps the dialogs out of the server.
        if cfg!(feature = "ssr") {
            return;
        }
        let name = self.name.get_untracked();
        spawn_local(async move {
            let _busy = Busy::begin();
            let text = &messages().shell;
            match znode_editing().await {
                Ok(run) => run(self, name, command),
                Err(_) => self.show_toast(move || {
                    let detail = text.not_loaded_detail;
                    view! { <Note shape=Shape::Down title=text.not_loaded detail /> }
                }),
            }
        });
    }

    fn show_toast(self, view: impl Into<ViewFn>) {
        self.toast.try_set(Some(view.into()));
    }

    /// Calls the explorer, unless the user has left it or the ensemble meanwhile.
    fn notify(self, name: &EnsembleName, changed: Changed) {
        if self.name.try_get_untracked().as_ref() == Some(name) {
            self.on_change.try_run(changed);
        }
    }
}

type Runner = fn(Editing, EnsembleName, Command);

on_demand! {
    znode_editing,
    fn znode_editing() -> Result<Runner, SplitLoaderError> {
        Ok(dispatch)
    }
}

fn dispatch(editing: Editing, name: EnsembleName, command: Command) {
    match command {
        Command::Open(action, paths) => match (action, paths.first().cloned()) {
            (_, None) => {}
            (ZnodeAction::Write, Some(path)) => spawn_local(editor::open(editing, name, path)),
            (ZnodeAction::Delete, _) => dialog::open(
                editing,
                dialog::Subject { name, action, paths: selection::roots(&paths), draft: None },
            ),
            (_, Some(path)) => dialog::open(
                editing,
                dialog::Subject { name, action, paths: vec![path], draft: None },
            ),
        },
        Command::Undo(number) => spawn_local(toast::undo(editing, name, vec![number])),
    }
}

/// The open dialog and the toast. The toast stays until it is dismissed or replaced, so Undo has no
/// time limit.
#[component]
pub fn EditingOverlays() -> impl IntoView {
    let editing = expect_context::<Editing>();
    let toast = move |content: ViewFn| {
        view! {
            <div class="float toast">
                <div class="stack tight">{remounted(content)}</div>
                <button
                    type="button"
                    class="btn plain icon s"
                    aria-label=messages().znode_change.dismiss
                    on:click=move |_| editing.toast.set(None)
                >
                    <Icon name=IconName::Cross />
                </button>
            </div>
        }
    };
    view! {
        {reactive(move || editing.dialog.get().map(remounted))}
        <div class="znode-toast" aria-live="polite">
            {reactive(move || editing.toast.get().map(toast))}
        </div>
    }
}

/// Gives a view new elements. Leptos would otherwise reuse those of the view before it, with their
/// input.
fn remounted(view: impl Into<ViewFn>) -> AnyView {
    let view: ViewFn = view.into();
    erased(reactive(move || untrack(|| view.run())))
}

/// Focuses the first element that matches, and returns it.
pub fn focus(selector: &str) -> Option<HtmlElement> {
    let element = document().query_selector(selector).ok()??.dyn_into::<HtmlElement>().ok()?;
    element.focus().ok()?;
    Some(element)
}

fn focus_once_rendered(selector: &'static str) {
    request_animation_frame(move || {
        focus(selector);
    });
}
