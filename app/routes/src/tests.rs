use menagerie_model::error::AppError;
use menagerie_view::{
    actions::{pod_template::form::PodForm, settings::form::ConfigureForm},
    fleet::FleetQuery,
    znodes::ZnodeQuery,
};

use super::*;

fn name() -> EnsembleName {
    EnsembleName::new("alpha eu", "orders", "zk-orders")
}

#[test]
fn urls_are_encoded_per_segment() {
    assert_eq!(ensemble(&name()).to_string(), "/ensembles/alpha%20eu/orders/zk-orders");
    assert_eq!(restart(&name()).to_string(), "/ensembles/alpha%20eu/orders/zk-orders/restart");
    assert_eq!(
        scale(&name(), "5").to_string(),
        "/ensembles/alpha%20eu/orders/zk-orders/scale?to=5"
    );
    let path = ZnodeQuery { path: "/a b/ü".into(), ..ZnodeQuery::default() };
    assert_eq!(
        znodes(&name(), &path).to_string(),
        "/ensembles/alpha%20eu/orders/zk-orders/znodes?path=%2Fa+b%2F%C3%BC"
    );
}

#[test]
fn urls_omit_empty_fields() {
    assert_eq!(fleet(&FleetQuery::default()).to_string(), "/");
    assert_eq!(
        fleet(&FleetQuery { q: "zk".into(), ..FleetQuery::default() }).to_string(),
        "/?q=zk"
    );
    assert_eq!(login("/").to_string(), "/login");
}

#[test]
fn query_round_trips() {
    let query = FleetQuery { q: "a&b=c".into(), health: "at_risk".into(), ..FleetQuery::default() };
    let url = fleet(&query).to_string();
    assert_eq!(
        parse_query::<FleetQuery>(url.split_once('?').map_or("", |(_, query)| query)),
        query
    );
    assert_eq!(parse_query::<FleetQuery>("?page=1&page=2"), FleetQuery::default());
}

#[test]
fn error_redirect_keeps_form_input() {
    let busy = AppError::Busy { operation: OperationId("op-1".into()) };
    assert_eq!(
        scale(&name(), "5").with_problem(&busy, "CHG 1"),
        "/ensembles/alpha%20eu/orders/zk-orders/scale?to=5&problem=busy&reason=CHG+1&operation=op-1"
    );
    assert_eq!(
        restart(&name()).with_problem(&AppError::CannotRecord, ""),
        "/ensembles/alpha%20eu/orders/zk-orders/restart?problem=cannot_record"
    );
}

#[test]
fn error_redirect_keeps_http_status() {
    let errors = [
        AppError::PlanOutdated,
        AppError::Busy { operation: OperationId("op-1".into()) },
        AppError::InvalidState,
        AppError::CannotRecord,
        AppError::NoEnsemble { name: name() },
        AppError::ClusterUnreachable { cluster: "alpha".into() },
        AppError::Forbidden { verb: menagerie_model::access::Verb::Restart },
        AppError::SignInThrottled { wait_s: 3 },
        AppError::BadRequest,
    ];
    for error in errors {
        let url = restart(&name()).with_problem(&error, "");
        let form_error: FormError = parse_query(url.split_once('?').map_or("", |(_, query)| query));
        assert_eq!(form_error.status(), Some(error.status()), "{url}");
    }
    assert_eq!(FormError::default().status(), None);
}

#[test]
fn configure_form_round_trips_cleared_fields() {
    let pair = |key: &str| (key.to_owned(), "7".to_owned());
    let pairs = vec![
        pair("4lw.commands.whitelist"),
        ("syncLimit".to_owned(), String::new()),
        ("review".to_owned(), "yes".to_owned()),
    ];
    let form = ConfigureForm::from_pairs(pairs);
    let url = configure_with(&name(), &form).with_problem(&AppError::PlanOutdated, "CHG-1");
    let parsed: Vec<(String, String)> =
        parse_query(url.split_once('?').map_or("", |(_, query)| query));
    assert_eq!(ConfigureForm::from_pairs(parsed), form);
}

#[test]
fn pod_form_round_trips_multiline_values() {
    let pair = |key: &str, value: &str| (key.to_owned(), value.to_owned());
    let pairs =
        vec![pair("labels", "team=a\r\ntier=1"), pair("nodeSelector", ""), pair("review", "yes")];
    let form = PodForm::from_pairs(pairs);
    let url = pod_template_with(&name(), &form).with_problem(&AppError::PlanOutdated, "CHG-1");
    let parsed: Vec<(String, String)> =
        parse_query(url.split_once('?').map_or("", |(_, query)| query));
    assert_eq!(PodForm::from_pairs(parsed), form);
}

#[test]
fn login_redirect_carries_error_details() {
    let refused = AppError::SignInRefused { tries_left: 2 };
    assert_eq!(
        login_retry("/", "", &refused, "mei lin"),
        "/login?problem=sign_in_refused&tries=2&name=mei+lin"
    );
    let throttled = AppError::SignInThrottled { wait_s: 30 };
    assert_eq!(
        login_retry("/audit", "x", &throttled, ""),
        "/login?next=%2Faudit&problem=sign_in_slowed&wait=30&first=x"
    );
}
