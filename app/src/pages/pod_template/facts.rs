//! Notes on the effects of changing the pod template, and on what can't be changed.

use leptos::prelude::*;
use menagerie_model::action::pod_template::{PodObject, PresentVolume};

use crate::{i18n::words, ui::Panel};

/// The panels next to the form.
#[component]
pub fn Facts(object: Option<PodObject>, volume: PresentVolume) -> impl IntoView {
    let w = &words().pod_template;
    object.map(|object| {
        let (stands_in, restarts, why) = ((w.stands_in)(&object), (w.restarts)(object.home), (w.volume_why)(object.home));
        view! {
            <Panel id="facts" title=w.facts note=w.facts_note>
                <div class="body stack soft">
                    <p>{stands_in}</p>
                    <p>{restarts}</p>
                    <p>{w.reserved}</p>
                </div>
            </Panel>
            <Panel id="volume" title=w.volume>
                <div class="body stack soft">
                    <p>{(w.volume_is)(&volume)}</p>
                    <p>{why}</p>
                </div>
            </Panel>
        }
    })
}
