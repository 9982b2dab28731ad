//! URLs of an ensemble's move.

use menagerie_model::{EnsembleName, moves::MoveControl};
use menagerie_view::moves::MoveForm;

use super::{Href, ensemble_path, query};

/// Links to the page. The form that begins a move posts here.
pub fn page(source: &EnsembleName, form: &MoveForm) -> Href {
    Href(ensemble_path(source, "/move") + &query::suffix(form))
}

pub fn control(source: &EnsembleName, control: MoveControl) -> Href {
    Href(ensemble_path(source, &format!("/move/{}", control.into_str())))
}
