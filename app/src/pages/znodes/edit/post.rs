//! Previews changes, and posts their forms in the background.

use leptos::{
    prelude::*,
    server_fn::request::browser::Request,
    wasm_bindgen::JsValue,
    web_sys::{Blob, FormData, js_sys::Array},
};
use menagerie_model::{
    EnsembleName, OperationId, error::AppError, requests::RequestId, znodes::ZnodePath,
};
use menagerie_routes as routes;
use menagerie_view::znodes::{
    change::{
        action::ZnodeAction,
        form::ZnodeForm,
        reply::{AppliedReply, RejectionCause, ZnodeReply},
    },
    page::ZnodeChangePage,
};

use crate::{
    adaptations::{erased, json},
    i18n::messages,
    server_fns,
    ui::{Note, Shape},
};

pub enum Accepted {
    Applied(AppliedReply),
    Running(OperationId),
    Requested(RequestId),
}

#[derive(Clone, Default)]
pub struct Failure {
    pub message: String,
    pub advice: String,
    pub cause: RejectionCause,
    /// The label and URL of a page that helps. It opens in a new tab, so that the input stays.
    pub link: Option<(&'static str, String)>,
    /// Whether trying again would only be refused again.
    pub is_final: bool,
    /// A new preview.
    pub page: Option<Box<ZnodeChangePage>>,
}

impl From<AppError> for Failure {
    fn from(error: AppError) -> Self {
        let text = (messages().problem.describe)(&error);
        let is_final =
            matches!(error.status(), 403 | 404) || matches!(error, AppError::ZnodeBlocked { .. });
        let failure =
            Self { message: text.message, advice: text.advice, is_final, ..Self::default() };
        if error != AppError::SignedOut {
            return failure;
        }
        let link = Some((messages().problem.sign_in, routes::login("").to_string()));
        Self { advice: messages().znode_change.sign_in_advice.to_owned(), link, ..failure }
    }
}

impl Failure {
    /// Says that further changes were not sent, because an ensemble runs one operation at a time.
    pub fn behind(operation: &OperationId) -> Self {
        let text = messages().znode_change.rest_waits;
        let link = (messages().problem.see_operation, routes::operation(operation).to_string());
        Self {
            message: text.title.into(),
            advice: text.detail.into(),
            link: Some(link),
            ..Self::default()
        }
    }

    pub fn note(&self) -> AnyView {
        let link = self.link.clone().map(|(label, href)| {
            view! {
                <p>
                    <a class="btn s" href=href target="_blank">
                        {label}
                    </a>
                </p>
            }
        });
        erased(view! {
            <Note shape=Shape::Down title=self.message.clone() detail=self.advice.clone() />
            {link}
        })
    }
}

/// Reads what an action would affect. For a write, that includes the exact data.
pub async fn preview(
    name: &EnsembleName,
    action: ZnodeAction,
    path: &ZnodePath,
) -> Result<ZnodeChangePage, AppError> {
    let line_endings =
        if action == ZnodeAction::Write { ZnodeForm::EXACT.to_owned() } else { String::new() };
    let form = ZnodeForm { path: path.to_string(), line_endings, ..ZnodeForm::default() };
    server_fns::get_znode_change(name.clone(), action.into_str().to_owned(), form)
        .await
        .map(|(page, _)| page)
}

/// Sets a field as a blob, because browsers rewrite the line ends of strings.
pub fn set_exact(fields: &FormData, name: &str, value: &str) -> Result<(), JsValue> {
    let parts: Array = Array::of1(&JsValue::from_str(value));
    fields.set_with_blob(name, &Blob::new_with_str_sequence(&parts)?)
}

pub async fn post(url: routes::Href, fields: Option<FormData>) -> Result<Accepted, Failure> {
    let body = fields.map_or(JsValue::NULL, JsValue::from);
    let request = Request::post(&url.to_string())
        .header("accept", "application/json")
        .body(body)
        .map_err(|_| no_reply())?;
    let response = request.send().await.map_err(|_| no_reply())?;
    parse_reply(response.status(), &response.text().await.unwrap_or_default())
}

pub fn parse_reply(status: u16, body: &str) -> Result<Accepted, Failure> {
    match json::from_str::<ZnodeReply>(body) {
        Ok(ZnodeReply::Applied(applied)) => Ok(Accepted::Applied(applied)),
        Ok(ZnodeReply::Running(id)) => Ok(Accepted::Running(id)),
        Ok(ZnodeReply::Requested(id)) => Ok(Accepted::Requested(id)),
        Ok(ZnodeReply::Rejected { message, advice, cause, page }) => {
            Err(Failure { message, advice, cause, page, ..Failure::default() })
        }
        // The response comes from a middleware or a proxy.
        Err(_) => Err(match status {
            400 => AppError::BadRequest.into(),
            401 => AppError::SignedOut.into(),
            413 => AppError::TooLarge.into(),
            _ => no_reply(),
        }),
    }
}

fn no_reply() -> Failure {
    let text = messages().znode_change.no_reply;
    Failure { message: text.title.into(), advice: text.detail.into(), ..Failure::default() }
}
