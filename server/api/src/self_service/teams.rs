//! Endpoints that report use by team and by ensemble.

use axum::{
    Json,
    http::header,
    response::{IntoResponse, Response},
};
use menagerie_model::{EnsembleName, IntoEnumIterator, self_service::capacity::Resource};
use menagerie_service::access::validate;
use menagerie_view::self_service::team::Team;
use menagerie_wire::{EnsembleUsage, Page, TeamUsage};
use serde::{Deserialize, Serialize};
use utoipa::IntoParams;

use crate::{
    audit::export::escape_cell, caller::Caller, cursor, ensemble::page_size, extract::ApiQuery,
    problem::ApiError,
};

const TEAMS_CURSOR: &str = "teams";
const ENSEMBLES_CURSOR: &str = "team-ensembles";

/// The column names, after a byte order mark that tells spreadsheets the text is UTF-8.
const CSV_HEADER: &str = "\u{feff}scope,team,contact,current,ensembles,ensemblesCeiling,members,membersCeiling,cpuMillicores,cpuMillicoresCeiling,memoryMiB,memoryMiBCeiling,storageMiB,storageMiBCeiling\r\n";

/// Filters for the team list.
#[derive(Deserialize, Serialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct TeamFilters {
    /// Part of a team's name or scope.
    #[param(nullable = false)]
    q: Option<String>,
    /// The page size, 1 to 200. Defaults to 50.
    #[serde(skip_serializing_if = "cursor::no_filter")]
    #[param(nullable = false, minimum = 1, maximum = 200)]
    limit: Option<u16>,
    /// The `next` value of the previous page.
    #[serde(skip_serializing_if = "cursor::no_filter")]
    #[param(nullable = false)]
    cursor: Option<String>,
}

/// Lists each team's use against its ceilings, sorted by scope.
///
/// A team is the scope of a policy. It is listed if the caller can view all of that scope.
#[utoipa::path(
    get,
    path = "/teams",
    tag = "policies",
    operation_id = "listTeams",
    params(TeamFilters),
    responses((status = 200, body = Page<TeamUsage>))
)]
pub(crate) async fn list(
    Caller(services, cx): Caller,
    ApiQuery(filters): ApiQuery<TeamFilters>,
) -> Result<Json<Page<TeamUsage>>, ApiError> {
    let limit = page_size(filters.limit, 50, 200)?;
    let after: Option<String> = cursor::decode(TEAMS_CURSOR, &filters, filters.cursor.as_deref())?;
    let mut teams =
        services.teams().list_teams(&cx, filters.q.as_deref().unwrap_or_default()).await?;
    let total = teams.len() as u64;
    teams.retain(|team| after.as_ref().is_none_or(|after| team.scope.to_string() > *after));
    Ok(Json(
        Page::from_rows(teams, limit, |team| cursor::encode(TEAMS_CURSOR, &filters, &team.scope))
            .with_total(total),
    ))
}

/// Filters for the use by ensemble.
#[derive(Deserialize, Serialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct EnsembleFilters {
    /// `cluster`, `cluster/namespace` or `cluster/namespace/ensemble`. Defaults to everything.
    #[param(nullable = false, example = "alpha/orders")]
    scope: Option<String>,
    /// The page size, 1 to 200. Defaults to 50.
    #[serde(skip_serializing_if = "cursor::no_filter")]
    #[param(nullable = false, minimum = 1, maximum = 200)]
    limit: Option<u16>,
    /// The `next` value of the previous page.
    #[serde(skip_serializing_if = "cursor::no_filter")]
    #[param(nullable = false)]
    cursor: Option<String>,
}

/// Lists what each ensemble of a scope counts against ceilings, including approved ensembles and
/// kept volumes.
#[utoipa::path(
    get,
    path = "/teams/ensembles",
    tag = "policies",
    operation_id = "listTeamEnsembles",
    params(EnsembleFilters),
    responses((status = 200, body = Page<EnsembleUsage>))
)]
pub(crate) async fn list_ensembles(
    Caller(services, cx): Caller,
    ApiQuery(filters): ApiQuery<EnsembleFilters>,
) -> Result<Json<Page<EnsembleUsage>>, ApiError> {
    let limit = page_size(filters.limit, 50, 200)?;
    let after: Option<EnsembleName> =
        cursor::decode(ENSEMBLES_CURSOR, &filters, filters.cursor.as_deref())?;
    let scope = validate::scope(filters.scope.as_deref().unwrap_or("*"))?;
    let mut rows = services.teams().list_ensemble_usage(&cx, &scope).await?;
    let total = rows.len() as u64;
    rows.retain(|row| after.as_ref().is_none_or(|after| row.ensemble > *after));
    Ok(Json(
        Page::from_rows(rows, limit, |row| {
            cursor::encode(ENSEMBLES_CURSOR, &filters, &row.ensemble)
        })
        .with_total(total),
    ))
}

/// The filter of the export.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ExportFilter {
    /// Part of a team's name or scope.
    #[param(nullable = false)]
    q: Option<String>,
}

/// Exports the use of all matching teams as CSV.
///
/// Amounts are whole numbers, so that no locale misreads them, and a ceiling that isn't set is
/// empty. Values that a spreadsheet would treat as a formula are prefixed with an apostrophe.
#[utoipa::path(
    get,
    path = "/teams/export.csv",
    tag = "policies",
    operation_id = "exportTeams",
    params(ExportFilter),
    responses((status = 200, content_type = "text/csv", body = String))
)]
pub(crate) async fn export_csv(
    Caller(services, cx): Caller,
    ApiQuery(filter): ApiQuery<ExportFilter>,
) -> Result<Response, ApiError> {
    let rows: String = services
        .teams()
        .list_teams(&cx, &filter.q.unwrap_or_default())
        .await?
        .iter()
        .map(to_csv_row)
        .collect();
    let headers = [
        (header::CONTENT_TYPE, "text/csv; charset=utf-8"),
        (header::CONTENT_DISPOSITION, "attachment; filename=\"teams.csv\""),
    ];
    Ok((headers, format!("{CSV_HEADER}{rows}")).into_response())
}

fn to_csv_row(team: &Team) -> String {
    let mut cells = vec![
        escape_cell(&team.scope.to_string()),
        escape_cell(&team.name),
        escape_cell(&team.contact),
        team.usage.is_current.to_string(),
    ];
    for resource in Resource::iter() {
        let unit =
            if matches!(resource, Resource::Memory | Resource::Storage) { 1 << 20 } else { 1 };
        let cell = |amount: u64| amount.div_ceil(unit).to_string();
        cells.extend([
            cell(team.usage.used.get(resource)),
            team.ceilings.get(resource).map(cell).unwrap_or_default(),
        ]);
    }
    cells.join(",") + "\r\n"
}
