//! Adjusts schemas for client generators: page items become references, and nullable response
//! fields become required.

use std::collections::BTreeSet;

use utoipa::openapi::{
    OpenApi, Ref, RefOr, Schema,
    schema::{ArrayItems, Object, SchemaType, Type},
};

use super::inlined;

pub(super) fn normalize(document: &mut OpenApi) {
    let request_schemas = request_schema_names(document);
    let Some(components) = &mut document.components else { return };
    let mut items = Vec::new();
    for (name, schema) in &mut components.schemas {
        let Some(item) = name.strip_prefix("Page_") else { continue };
        if let RefOr::T(Schema::Object(page)) = schema
            && let Some(RefOr::T(Schema::Array(list))) = page.properties.get_mut("items")
        {
            let reference = ArrayItems::RefOrSchema(Box::new(Ref::from_schema_name(item).into()));
            if let ArrayItems::RefOrSchema(schema) = std::mem::replace(&mut list.items, reference) {
                items.push((item.to_owned(), *schema));
            }
        }
    }
    components
        .schemas
        .extend(items.into_iter().filter(|(_, schema)| matches!(schema, RefOr::T(_))));
    for (_, schema) in
        components.schemas.iter_mut().filter(|(name, _)| !request_schemas.contains(*name))
    {
        if let RefOr::T(schema) = schema {
            require_nullable_fields(schema);
        }
    }
}

/// Returns the names of the request body schemas, in which an omitted field means the same as null.
fn request_schema_names(document: &OpenApi) -> BTreeSet<String> {
    let operations =
        document.paths.paths.values().flat_map(|item| item.post.iter().chain(&item.put));
    let bodies = operations.filter_map(|operation| inlined(operation.request_body.as_ref()?));
    let schemas = bodies
        .flat_map(|body| body.content.values())
        .filter_map(|content| inlined(content)?.schema.as_ref());
    let name = |schema: &RefOr<Schema>| match schema {
        RefOr::Ref(reference) => reference.ref_location.rsplit('/').next().map(str::to_owned),
        RefOr::T(_) => None,
    };
    schemas.filter_map(name).collect()
}

/// Marks nullable fields as required, because responses send null rather than omit them.
fn require_nullable_fields(schema: &mut Schema) {
    match schema {
        Schema::Object(object) => {
            let nullable = object
                .properties
                .iter()
                .filter(|(_, property)| is_nullable(property))
                .map(|(name, _)| name.clone());
            let missing: Vec<String> =
                nullable.filter(|name| !object.required.contains(name)).collect();
            object.required.extend(missing);
        }
        Schema::AllOf(all_of) => {
            for part in &mut all_of.items {
                if let RefOr::T(part) = part {
                    require_nullable_fields(part);
                }
            }
        }
        _ => {}
    }
}

fn is_nullable(property: &RefOr<Schema>) -> bool {
    match property {
        RefOr::T(Schema::Object(Object { schema_type: SchemaType::Array(types), .. })) => {
            types.contains(&Type::Null)
        }
        RefOr::T(Schema::Array(list)) => {
            matches!(&list.schema_type, SchemaType::Array(types) if types.contains(&Type::Null))
        }
        RefOr::T(Schema::OneOf(one_of)) => one_of.items.iter().any(|variant| {
            matches!(
                variant,
                RefOr::T(Schema::Object(Object { schema_type: SchemaType::Type(Type::Null), .. }))
            )
        }),
        _ => false,
    }
}
