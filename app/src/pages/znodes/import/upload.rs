//! Sends the form's file in the background, to show its progress. The form is then submitted with
//! the upload's ID in place of the file.

use leptos::{
    prelude::*,
    task::spawn_local,
    wasm_bindgen::{JsCast, JsValue},
    web_sys::{HtmlFormElement, HtmlInputElement, SubmitEvent},
};
use menagerie_model::error::AppError;

use super::super::edit::post::{Failure, parse_reply};
use crate::{
    adaptations::{erased, reactive},
    i18n::messages,
};

#[derive(Clone, Copy, Default)]
pub struct Upload {
    /// The share that has been sent, while a file is on its way.
    sent: RwSignal<Option<f64>>,
    failure: RwSignal<Option<Failure>>,
}

impl Upload {
    pub fn status(self) -> AnyView {
        let progress = |sent: f64| {
            let label = messages().znode_import.uploading;
            view! { <progress aria-label=label value=format!("{sent:.3}")></progress> }
        };
        erased(view! {
            {reactive(move || self.sent.get().map(progress))}
            {reactive(move || self.failure.get().map(|failure| failure.note()))}
        })
    }

    pub fn on_submit(self, event: &SubmitEvent) {
        let form = event_target::<HtmlFormElement>(event);
        let (Some(file), Some(id)) = (find_input(&form, "file"), find_input(&form, "upload"))
        else {
            return;
        };
        if file.value().is_empty() {
            return;
        }
        event.prevent_default();
        if self.sent.get_untracked().is_some() {
            return;
        }
        self.sent.set(Some(0.0));
        self.failure.set(None);
        spawn_local(async move {
            let response = send(&form, self.sent).await;
            let has_left_page = self.sent.try_set(None).is_some();
            if has_left_page {
                return;
            }
            match response {
                Ok((200, upload)) => {
                    id.set_value(&upload);
                    file.set_value("");
                    file.set_required(false);
                    // If this fails, the user can press the button again.
                    let _ = form.request_submit();
                }
                Ok((status, body)) => self.failure.set(parse_reply(status, &body).err()),
                Err(_) => self.failure.set(Some(AppError::BadRequest.into())),
            }
        });
    }
}

fn find_input(form: &HtmlFormElement, name: &str) -> Option<HtmlInputElement> {
    form.query_selector(&format!("input[name={name}]")).ok()??.dyn_into().ok()
}

/// Posts the form, and returns the status and the body of the response. `fetch` would report no
/// progress.
#[cfg(feature = "hydrate")]
async fn send(
    form: &HtmlFormElement,
    sent: RwSignal<Option<f64>>,
) -> Result<(u16, String), JsValue> {
    use wasm_bindgen::closure::Closure;
    use web_sys::{FormData, ProgressEvent, XmlHttpRequest};

    let request = XmlHttpRequest::new()?;
    request.open("POST", &form.action())?;
    request.set_request_header("accept", "application/json")?;
    let running = request.clone();
    let on_progress = Closure::<dyn Fn(ProgressEvent)>::new(move |event: ProgressEvent| {
        let has_left_page = sent.try_set(Some(event.loaded() / event.total().max(1.0))).is_some();
        if has_left_page {
            // Aborting never fails.
            let _ = running.abort();
        }
    });
    let (end, ended) = futures::channel::oneshot::channel();
    let on_end: Closure<dyn FnMut()> = Closure::once(move || {
        let _ = end.send(());
    });
    let upload = request.upload()?;
    upload.set_onprogress(Some(on_progress.as_ref().unchecked_ref()));
    request.set_onloadend(Some(on_end.as_ref().unchecked_ref()));
    request.send_with_opt_form_data(Some(&FormData::new_with_form(form)?))?;
    ended.await.map_err(|_| JsValue::NULL)?;
    upload.set_onprogress(None);
    Ok((request.status()?, request.response_text()?.unwrap_or_default()))
}

#[cfg(not(feature = "hydrate"))]
async fn send(_: &HtmlFormElement, _: RwSignal<Option<f64>>) -> Result<(u16, String), JsValue> {
    Err(JsValue::NULL)
}
