//! Saved views: named fleet URLs, either private or shared with users who see the same ensembles.

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    Verb,
    error::AppError,
    form_field::{Field, FieldError},
};
use menagerie_routes as routes;
use menagerie_store::StoredView;
use menagerie_view::access::viewer::SavedView;
use uuid::Uuid;

use crate::{access::validate, boxed, fleet::FleetService, input::invalid};

/// The limit per account. Shared views are included in every page of every user who sees them.
const MAX_VIEWS: u16 = 30;
const MAX_QUERY_CHARS: u16 = 2_000;

impl FleetService {
    /// Returns the caller's views, and those shared by users whose scopes overlap the caller's.
    pub(crate) fn saved_views(&self, cx: &RequestContext) -> Vec<SavedView> {
        let account = cx.account();
        let is_admin = cx.rights().may_everywhere(Verb::Admin);
        let views = self.notes.views.borrow().clone();
        let scopes = cx.rights().scopes(Verb::View);
        let shares_scope = |author| {
            let author_scopes = cx.access.rights_of(author).scopes(Verb::View);
            is_admin
                || author_scopes
                    .iter()
                    .any(|other| scopes.iter().any(|visible| visible.intersect(other).is_some()))
        };
        let mut visible = Vec::new();
        for view in views.iter() {
            let is_own = view.account == account;
            if is_own || (view.is_shared && shares_scope(view.account)) {
                visible.push(SavedView {
                    id: view.id.to_string(),
                    name: view.name.clone(),
                    query: routes::parse_query(&view.query),
                    is_shared: view.is_shared,
                    removable: is_own || is_admin,
                });
            }
        }
        visible
    }

    #[boxed]
    pub async fn save_view(
        &self,
        cx: &RequestContext,
        name: &str,
        query: &str,
        is_shared: bool,
    ) -> Result<()> {
        let name = validate::name(name)?;
        if is_shared {
            cx.authorize_somewhere(Verb::View)?;
        }
        if query.chars().count() > MAX_QUERY_CHARS.into() {
            return Err(invalid(Field::Data, FieldError::TooLong { limit: MAX_QUERY_CHARS }));
        }
        let view = StoredView {
            id: Uuid::now_v7(),
            account: cx.account(),
            name,
            query: query.trim_start_matches('?').to_owned(),
            is_shared,
        };
        if !self.store.save_view(&view, MAX_VIEWS).await? {
            return Err(invalid(Field::Name, FieldError::TooMany { limit: MAX_VIEWS }));
        }
        self.refresh_after_commit().await;
        Ok(())
    }

    /// Removes a view, for its owner or a global administrator.
    #[boxed]
    pub async fn remove_view(&self, cx: &RequestContext, id: &str) -> Result<()> {
        let owner = (!cx.rights().may_everywhere(Verb::Admin)).then(|| cx.account());
        let id = Uuid::parse_str(id).map_err(|_| not_found())?;
        if !self.store.remove_view(id, owner).await? {
            return Err(not_found());
        }
        self.refresh_after_commit().await;
        Ok(())
    }
}

fn not_found() -> Error {
    Error::new(AppError::NoPage, "could not find a saved view")
}
