//! The pages that share an ensemble, and that create and change tenants.

pub mod new;
mod plan;
pub mod settings;
pub mod sharing;

use leptos::prelude::*;
use menagerie_model::{
    error::AppError,
    form_field::{Field as FieldName, FieldError},
    tenants::TenantField,
};

use crate::{adaptations::erased, i18n::messages, ui::Field};

/// The field that the server has rejected, if any.
#[derive(Clone, Default)]
struct Rejected(Option<(FieldName, FieldError)>);

impl Rejected {
    fn by_plan<T>(plan: Option<&Result<T, AppError>>) -> Self {
        match plan {
            Some(Err(AppError::Invalid { field, error })) => Self(Some((*field, error.clone()))),
            _ => Self(None),
        }
    }

    fn message(&self, field: FieldName) -> Option<String> {
        let (rejected, error) = self.0.as_ref()?;
        (*rejected == field).then(|| (messages().problem.field_error)(field, error))
    }

    fn render_field(&self, field: TenantField, value: &str, hint: impl Into<String>) -> AnyView {
        let error = self.message(FieldName::Tenant(field));
        erased(view! {
            <Field
                name=field.into_str()
                label=(messages().tenants.field)(field)
                value=value.to_owned()
                hint=hint.into()
                error
            />
        })
    }
}
