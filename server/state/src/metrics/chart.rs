//! Generates the Helm chart's Prometheus rules and Grafana dashboard from the rules that Menagerie
//! evaluates itself. If either file is stale, the test rewrites it and fails.

use menagerie_i18n::ENGLISH;
use menagerie_model::{
    alerts::Rule,
    ensemble::gauge::{Gauge, Unit},
};
use serde_json::{Value, json};

use super::members::describe;

const ENSEMBLE_LABELS: &str = "cluster, namespace, ensemble";
/// The one rule that Menagerie can't evaluate itself.
const DOWN_ALERT: &str = r#"      - alert: MenagerieDown
        expr: 'absent(menagerie_can_record)'
        for: 300s
        labels: {severity: warning}
        annotations: {"description":"Do: check its pods. Its other alerts have resolved for lack of data.","summary":"No metrics from Menagerie"}
"#;

/// Returns the PromQL for a rule. Every replica exports every series, so each expression aggregates
/// with `max` or `min`.
fn expression(rule: Rule) -> String {
    let verdict = |health: &str| {
        format!(r#"max by ({ENSEMBLE_LABELS}) (menagerie_ensemble_verdict{{health=~"{health}"}})"#)
    };
    let not_serving = format!("min by ({ENSEMBLE_LABELS}) (menagerie_member_serving) == 0");
    let count = |health: &str| format!("count by (cluster) ({})", verdict(health));
    let unreachable = "max by (cluster) (menagerie_cluster_silent) == 1 or max by (cluster) \
        (menagerie_cluster_ready) == 0";
    let network = format!(
        "{0} > 1 and {0} * 2 > {1}",
        count("unknown"),
        count("no_quorum|at_risk|degraded|unknown|serves")
    );
    let condition = match (rule, rule.gauge().zip(rule.limit())) {
        (_, Some((gauge, limit))) => {
            let (aggregation, comparison) =
                if gauge.is_lower_worse() { ("min", '<') } else { ("max", '>') };
            format!(
                "{aggregation} by ({ENSEMBLE_LABELS}) ({}) {comparison} {}",
                describe(gauge).0,
                gauge.unit().to_base_unit(limit.into())
            )
        }
        (Rule::NoQuorum, _) => verdict("no_quorum"),
        (Rule::AtRisk, _) => verdict("no_quorum|at_risk"),
        (Rule::MemberDown, _) => format!("{} and {not_serving}", verdict("degraded")),
        (Rule::Degraded, _) => format!("{} unless {not_serving}", verdict("degraded")),
        (Rule::Unreachable, _) => {
            format!("{} unless on (cluster) ({unreachable} or {network})", verdict("unknown"))
        }
        (Rule::BackupOverdue, _) => {
            return format!("max by ({ENSEMBLE_LABELS}) (menagerie_ensemble_backup_overdue)");
        }
        (Rule::ClusterSilent, _) => unreachable.into(),
        (Rule::Network, _) => format!("({network}) unless ({unreachable})"),
        _ => "max(menagerie_can_record) == 0".into(),
    };
    if rule.is_ensemble_rule() {
        format!("({condition}) unless on ({ENSEMBLE_LABELS}) menagerie_ensemble_underway")
    } else {
        condition
    }
}

fn rules() -> String {
    let rule = |rule: Rule| {
        let subject = match rule {
            Rule::Database => "",
            _ if rule.is_ensemble_rule() => {
                "{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: "
            }
            _ => "{{ $labels.cluster }}: ",
        };
        let title = (ENGLISH.alerts.rule)(rule);
        let advice = (ENGLISH.alerts.advice)(rule);
        let annotations = json!({
            "summary": format!("{subject}{title}"),
            "description": format!("{} {advice}", ENGLISH.finding.advice_label),
        });
        let name = rule.alert_name();
        let expression = expression(rule);
        let severity = rule.severity().into_str();
        format!(
            "      - alert: {name}\n        expr: '{expression}'\n        for: {}s\n        \
             labels: {{severity: {severity}}}\n        annotations: {annotations}\n",
            rule.for_s()
        )
    };
    format!(
        "# Written by server/state/src/metrics/chart.rs.\ngroups:\n  - name: menagerie\n    \
         rules:\n{}{DOWN_ALERT}",
        Rule::ALL.map(rule).concat()
    )
}

fn grafana_panel((index, gauge): (usize, Gauge)) -> Value {
    let (metric, title) = describe(gauge);
    let unit = match gauge.unit() {
        Unit::Count => "short",
        Unit::Percent => "percentunit",
        Unit::Milliseconds | Unit::Seconds | Unit::Days => "s",
    };
    let limit =
        Rule::ALL.into_iter().find(|rule| rule.gauge() == Some(gauge)).and_then(Rule::limit);
    let limit = limit
        .map(|limit| json!({ "color": "red", "value": gauge.unit().to_base_unit(limit.into()) }));
    let steps =
        Value::from_iter([json!({ "color": "green", "value": null })].into_iter().chain(limit));
    let series = format!(
        r#"max by (pod) ({metric}{{cluster="$cluster", namespace="$namespace", ensemble="$ensemble"}})"#
    );
    json!({
        "id": index + 1,
        "type": "timeseries",
        "title": title,
        "datasource": { "uid": "$source" },
        "gridPos": { "x": index % 3 * 8, "y": index / 3 * 7, "w": 8, "h": 7 },
        "targets": [{ "refId": "A", "expr": series, "legendFormat": "{{pod}}" }],
        "fieldConfig": {
            "defaults": {
                "unit": unit,
                "custom": { "thresholdsStyle": { "mode": "dashed" } },
                "thresholds": { "mode": "absolute", "steps": steps },
            },
        },
    })
}

/// Renders the dashboard as JSON, with one line per variable and per Grafana panel.
fn dashboard() -> String {
    let variable = |(name, selector): (&str, &str)| {
        let query = format!("label_values(menagerie_ensemble_verdict{{{selector}}}, {name})");
        json!({
            "name": name,
            "type": "query",
            "datasource": { "uid": "$source" },
            "query": query,
            "refresh": 2,
            "sort": 1,
        })
    };
    let names = [
        ("cluster", ""),
        ("namespace", r#"cluster="$cluster""#),
        ("ensemble", r#"cluster="$cluster", namespace="$namespace""#),
    ];
    let variables = [json!({ "name": "source", "type": "datasource", "query": "prometheus" })]
        .into_iter()
        .chain(names.map(variable));
    let lines = |values: Vec<Value>| {
        values.iter().map(|value| format!("  {value}")).collect::<Vec<_>>().join(",\n")
    };
    let variables = lines(variables.collect());
    let panels = lines(Gauge::ALL.into_iter().enumerate().map(grafana_panel).collect());
    let head = r#""uid":"menagerie-ensemble","title":"ZooKeeper ensemble","schemaVersion":39,"graphTooltip":1,"refresh":"30s","time":{"from":"now-6h","to":"now"}"#;
    format!(
        "{{{head},\n\"templating\":{{\"list\":[\n{variables}\n]}},\n\"panels\":[\n{panels}\n]}}\n"
    )
}

#[test]
fn chart_rules_and_dashboard_are_up_to_date() {
    let is_stale = |(name, text): &(&str, String)| {
        let path = format!("{}/../../deploy/chart/files/{name}", env!("CARGO_MANIFEST_DIR"));
        let differs = std::fs::read_to_string(&path).ok().as_ref() != Some(text);
        differs.then(|| std::fs::write(path, text).unwrap()).is_some()
    };
    serde_json::from_str::<Value>(&dashboard()).unwrap();
    let stale: Vec<_> = [("rules.yaml", rules()), ("dashboard.json", dashboard())]
        .into_iter()
        .filter(is_stale)
        .map(|(name, _)| name)
        .collect();
    assert!(stale.is_empty(), "{stale:?} were stale and have been regenerated: commit them");
}
