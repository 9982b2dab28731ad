//! The OpenAPI document's metadata, the parts that all operations share, and a Swagger UI that
//! works offline.
//!
//! # Invariants
//!
//! - Every response matches the document.
//! - Every schema has a valid example, and so does every kind of problem that a client can receive.

mod applicable_errors;
mod error_responses;
mod schemas;

use axum::{
    Router,
    http::{
        HeaderValue, StatusCode,
        header::{CONTENT_SECURITY_POLICY, CONTENT_TYPE},
    },
    routing::get,
};
use menagerie_routes as routes;
use menagerie_wire::{ChangeRequest, Problem};
use tower_http::set_header::SetResponseHeaderLayer;
use utoipa::{
    PartialSchema, ToSchema,
    openapi::{
        self, HttpMethod, Info, OpenApi, Ref, RefOr, Required, Server,
        path::{Operation, Parameter, ParameterBuilder, ParameterIn},
        schema::{ObjectBuilder, Type},
        security::{HttpAuthScheme, HttpBuilder, SecurityRequirement, SecurityScheme},
    },
};
use utoipa_swagger_ui::{Config, SwaggerUi};

use self::{
    applicable_errors::applies_to,
    error_responses::{ErrorResponse, header},
};

/// Builds the document's title, security scheme and shared responses. The handlers add the paths.
pub(super) fn build_base() -> OpenApi {
    let mut info = Info::new("Menagerie", env!("CARGO_PKG_VERSION"));
    info.description = Some(include_str!("document.md").to_owned());
    let mut document = OpenApi::new(info, openapi::Paths::new());
    let bearer = HttpBuilder::new()
        .scheme(HttpAuthScheme::Bearer)
        .description(Some("An API token, created under Access."))
        .build();
    let mut components = openapi::Components::new();
    components.add_security_scheme("token", SecurityScheme::Http(bearer));
    components.schemas.insert(Problem::name().into_owned(), Problem::schema());
    components.responses = error_responses::all()
        .iter()
        .map(|error| (error.name.to_owned(), RefOr::T(error.to_openapi())))
        .collect();
    document.components = Some(components);
    document.security = Some(vec![SecurityRequirement::new("token", Vec::<String>::new())]);
    document
}

/// Adds what operations share: error responses, rate limit headers and the idempotency key.
pub(super) fn finish(mut document: OpenApi) -> OpenApi {
    document.servers =
        Some(routes::base()).filter(|base| !base.is_empty()).map(|base| vec![Server::new(base)]);
    schemas::normalize(&mut document);
    let errors = error_responses::all();
    for (path, item) in &mut document.paths.paths {
        let methods = [
            (HttpMethod::Get, &mut item.get),
            (HttpMethod::Post, &mut item.post),
            (HttpMethod::Put, &mut item.put),
            (HttpMethod::Delete, &mut item.delete),
        ];
        for (method, operation) in methods
            .into_iter()
            .filter_map(|(method, operation)| Some((method, operation.as_mut()?)))
        {
            complete_operation(&errors, &method, path, operation);
        }
    }
    document
}

fn complete_operation(
    errors: &[ErrorResponse],
    method: &HttpMethod,
    path: &str,
    operation: &mut Operation,
) {
    for response in operation.responses.responses.values_mut() {
        if let RefOr::T(response) = response {
            response.headers.insert(
                "RateLimit-Limit".into(),
                RefOr::T(header(Type::Integer, "The maximum burst of requests.")),
            );
            response.headers.insert(
                "RateLimit-Remaining".into(),
                RefOr::T(header(Type::Integer, "The number of requests remaining.")),
            );
        }
    }
    let parameters = operation.parameters.get_or_insert_default();
    let has_parameter =
        |name: &str| parameters.iter().filter_map(inlined).any(|parameter| parameter.name == name);
    let has_if_match = has_parameter("If-Match");
    if has_parameter("startAt")
        && let Some(RefOr::T(accepted)) = operation.responses.responses.get_mut("202")
    {
        describe_change_request(accepted);
    }
    if *method == HttpMethod::Post {
        parameters.push(RefOr::T(idempotency_key()));
    }
    for error in errors.iter().filter(|error| applies_to(error.name, method, path, has_if_match)) {
        let response = RefOr::Ref(Ref::from_response_name(error.name));
        operation.responses.responses.entry(error.status.to_string()).or_insert(response);
    }
    // OpenAPI 3.1 requires a description, and utoipa leaves out an empty one.
    for (status, response) in &mut operation.responses.responses {
        if let RefOr::T(response) = response
            && response.description.is_empty()
        {
            response.description = status
                .parse()
                .ok()
                .as_ref()
                .and_then(StatusCode::canonical_reason)
                .unwrap_or(status)
                .to_owned();
        }
    }
}

/// Documents that a 202 response can be a change request.
///
/// A status and media type have one schema. A `oneOf` would change the return type in every
/// generated client, also for the callers that never ask for a request, so a released schema stays
/// and the description names the other.
fn describe_change_request(accepted: &mut openapi::Response) {
    accepted.headers.insert(
        "Location".into(),
        RefOr::T(header(
            Type::String,
            "The URL of the operation or change request, if there is one.",
        )),
    );
    let request = Ref::from_schema_name(ChangeRequest::name()).ref_location;
    let mut schemas =
        accepted.content.values().filter_map(|content| inlined(content)?.schema.as_ref());
    if schemas.any(|schema| matches!(schema, RefOr::Ref(schema) if schema.ref_location == request))
    {
        return;
    }
    let usual = if accepted.description.is_empty() {
        "The operation that was started."
    } else {
        accepted.description.as_str()
    };
    accepted.description = format!(
        "{usual}\n\nOnly with `request=true` or `startAt`, the body can instead be a \
         `ChangeRequest`, whose `kind` is `request`. A generated client that sends either must \
         read this response raw, and can pass the request's `id` to `getRequest`."
    );
}

/// Returns a part of the document, unless it is a reference.
fn inlined<T>(part: &RefOr<T>) -> Option<&T> {
    match part {
        RefOr::T(part) => Some(part),
        RefOr::Ref(_) => None,
    }
}

fn idempotency_key() -> Parameter {
    let schema = ObjectBuilder::new()
        .schema_type(Type::String)
        .min_length(Some(1))
        .max_length(Some(200))
        .pattern(Some("^[!-~]+$"));
    ParameterBuilder::new()
        .name("Idempotency-Key")
        .parameter_in(ParameterIn::Header)
        .required(Required::False)
        .description(Some(
            "A request that is repeated with the same key within 24 hours runs only once.",
        ))
        .schema(Some(schema.build()))
        .build()
}

/// Serves Swagger UI at `/api/docs`. It needs no inline scripts, but sets inline styles, which only
/// this page's CSP allows.
pub(super) fn swagger_ui() -> Router {
    let policy = "default-src 'self'; script-src 'self'; style-src 'self' 'unsafe-inline'; img-src \
        'self' data:; object-src 'none'; base-uri 'none'; frame-ancestors 'none'";
    let config =
        Config::new([format!("{}/api/v1/openapi.json", routes::base())]).try_it_out_enabled(false);
    let style = || async { ([(CONTENT_TYPE, "text/css")], include_str!("document/viewer.css")) };
    Router::new()
        .route("/api/docs/index.css", get(style))
        .merge(SwaggerUi::new("/api/docs").config(config))
        .layer(SetResponseHeaderLayer::overriding(
            CONTENT_SECURITY_POLICY,
            HeaderValue::from_static(policy),
        ))
}
