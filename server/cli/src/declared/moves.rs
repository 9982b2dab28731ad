//! Declared moves. A file only begins one: no file can know that the writers have stopped.

use menagerie_model::moves::MoveStage;
use menagerie_wire::{Move, MovePlan, NewMove, declared::DeclaredMove};

use super::{
    entry::{Context, Difference, EntryError, Outcome, Result},
    none_if,
};
use crate::{
    Failure,
    moves::describe_plan,
    requests::{Schedule, submit},
    run::{ensemble_path, fetch_all},
};

pub async fn plan(cx: &Context<'_>, declared: &DeclaredMove) -> Result<Vec<Difference>> {
    let mut differences = vec![Difference::field("into", "", &declared.into)];
    let Some(moves) = none_if(
        "no_ensemble",
        fetch_all::<Move>(cx.client, &path(declared, &["moves"])?, &[]).await,
    )?
    else {
        cx.require_declared(&declared.ensemble)?;
        return Ok(differences);
    };
    if moves
        .iter()
        .any(|newest| newest.into == declared.into && newest.stage != MoveStage::Cancelled)
    {
        return Ok(Vec::new());
    }
    match none_if(
        "no_ensemble",
        cx.client
            .post::<MovePlan>(&path(declared, &["moves", "check"])?, &[], &to_body(cx, declared))
            .await,
    )? {
        Some(plan) => differences.extend(describe_plan(&plan).into_iter().map(Difference::note)),
        None => cx.require_declared(&declared.into)?,
    }
    Ok(differences)
}

/// Begins the move, or defers it if one of its ensembles is yet to be created.
pub async fn apply(cx: &Context<'_>, declared: &DeclaredMove) -> Result<Outcome> {
    let path = path(declared, &["moves"])?;
    match submit::<Move>(
        cx.client,
        cx.output,
        &path,
        &[],
        &to_body(cx, declared),
        &Schedule::default(),
        cx.should_wait,
    )
    .await
    {
        Err(Failure::Requested(_)) => Ok(Outcome::Requested),
        Err(Failure::Refused(problem))
            if ["no_ensemble", "ensemble_unreachable"].contains(&problem.kind.as_str()) =>
        {
            Ok(Outcome::Deferred)
        }
        result => Ok(result.map(|_| Outcome::Applied)?),
    }
}

fn path<'a>(declared: &'a DeclaredMove, tail: &[&'a str]) -> Result<Vec<&'a str>> {
    ensemble_path(&declared.ensemble, tail)
        .map_err(|failure| EntryError { field: "ensemble".into(), failure })
}

fn to_body(cx: &Context<'_>, declared: &DeclaredMove) -> NewMove {
    NewMove {
        into: declared.into.clone(),
        with_counters: declared.with_counters,
        reason: cx.reason.to_owned(),
    }
}
