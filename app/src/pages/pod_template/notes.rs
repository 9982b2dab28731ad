//! Notes on the effects of changing the pod template, and on what can't be changed.

use leptos::prelude::*;
use menagerie_model::action::pod_template::{CurrentVolume, PodObject};

use crate::{i18n::messages, ui::Panel};

/// The panels next to the form.
#[component]
pub fn Notes(object: Option<PodObject>, volume: CurrentVolume) -> impl IntoView {
    let text = &messages().pod_template;
    object.map(|object| {
        let (source, restarts, volume_note) =
            ((text.stored_in)(&object), (text.restarts)(object.source), (text.volume_note)(object.source));
        view! {
            <Panel id="facts" title=text.facts note=text.facts_note>
                <div class="body stack soft">
                    <p>{source}</p>
                    <p>{restarts}</p>
                    <p>{text.reserved}</p>
                </div>
            </Panel>
            <Panel id="volume" title=text.volume>
                <div class="body stack soft">
                    <p>{(text.volume_text)(&volume)}</p>
                    <p>{volume_note}</p>
                </div>
            </Panel>
        }
    })
}
