//! Saved views: named fleet URLs, either private or shared with users who see the same ensembles.

use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_model::{
    SavedView, Verb,
    action::create::{Field, FieldFault},
    error::AppError,
};
use menagerie_routes as routes;
use menagerie_store::View;
use uuid::Uuid;

use crate::{Services, access::check, operation::invalid};

/// The limit per account. Shared views are included in every page of every user who sees them.
const MAX_VIEWS: u16 = 30;
const MAX_QUERY_CHARS: u16 = 2_000;

impl Services {
    /// Returns the caller's views, and those shared by users whose scopes overlap the caller's.
    pub(crate) fn views(&self, cx: &OpContext) -> Vec<SavedView> {
        let (account, administers) = (cx.account(), cx.rights().may_everywhere(Verb::Admin));
        let views = self.notes.views.borrow().clone();
        let scopes = cx.rights().scopes(Verb::View);
        let is_colleague = |author| {
            let theirs = cx.access.rights_of(author).scopes(Verb::View);
            administers || theirs.iter().any(|their| scopes.iter().any(|own| own.meet(their).is_some()))
        };
        let own = views.iter().filter(|view| view.account == account || (view.is_shared && is_colleague(view.account)));
        let view = |view: &View| SavedView {
            id: view.id.to_string(),
            name: view.name.clone(),
            query: routes::read(&view.query),
            is_shared: view.is_shared,
            removable: view.account == account || administers,
        };
        own.map(view).collect()
    }

    pub async fn save_view(&self, cx: &OpContext, name: &str, query: &str, is_shared: bool) -> Result<()> {
        let name = check::name(name)?;
        if is_shared {
            cx.authorize_somewhere(Verb::View)?;
        }
        if query.chars().count() > MAX_QUERY_CHARS.into() {
            return Err(invalid(Field::Data, FieldFault::TooLong { limit: MAX_QUERY_CHARS }));
        }
        let view = View { id: Uuid::now_v7(), account: cx.account(), name, query: query.trim_start_matches('?').to_owned(), is_shared };
        if !self.store.save_view(&view, MAX_VIEWS).await? {
            return Err(invalid(Field::Name, FieldFault::TooMany { limit: MAX_VIEWS }));
        }
        self.refresh_notes().await
    }

    /// Removes a view, for its owner or a global administrator.
    pub async fn remove_view(&self, cx: &OpContext, id: &str) -> Result<()> {
        let owner = (!cx.rights().may_everywhere(Verb::Admin)).then(|| cx.account());
        let none = || Error::new(AppError::NoPage, "could not find a saved view");
        let id = Uuid::parse_str(id).map_err(|_| none())?;
        if !self.store.remove_view(id, owner).await? {
            return Err(none());
        }
        self.refresh_notes().await
    }
}
