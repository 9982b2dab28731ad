//! Generates the Helm chart's Prometheus rules and Grafana dashboard from the rules that Menagerie
//! evaluates itself. If either file is stale, the test rewrites it and fails.

use menagerie_i18n::ENGLISH;
use menagerie_model::{
    IntoEnumIterator,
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

fn verdict(health: &str) -> String {
    format!(r#"max by ({ENSEMBLE_LABELS}) (menagerie_ensemble_verdict{{health=~"{health}"}})"#)
}

fn count_by_cluster(health: &str) -> String {
    format!("count by (cluster) ({})", verdict(health))
}

/// Returns the PromQL for a rule. Every replica exports every series, so each expression aggregates
/// with `max` or `min`.
fn expression(rule: Rule) -> String {
    let not_serving = format!("min by ({ENSEMBLE_LABELS}) (menagerie_member_serving) == 0");
    let has_lost_data = format!("max by ({ENSEMBLE_LABELS}) (menagerie_ensemble_data_vanished)");
    let unreachable = "max by (cluster) (menagerie_cluster_silent) == 1 or max by (cluster) \
        (menagerie_cluster_ready) == 0";
    let network = format!(
        "{0} > 1 and {0} * 2 > {1}",
        count_by_cluster("unknown"),
        count_by_cluster("no_quorum|at_risk|degraded|unknown|serves")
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
        (Rule::Degraded, _) => {
            format!("{} unless {not_serving} unless {has_lost_data}", verdict("degraded"))
        }
        (Rule::DataVanished, _) => return has_lost_data,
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

fn prometheus_rule(rule: Rule) -> String {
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
}

fn rules() -> String {
    format!(
        "# Written by server/state/src/metrics/chart.rs.\ngroups:\n  - name: menagerie\n    \
         rules:\n{}{DOWN_ALERT}",
        Rule::iter().map(prometheus_rule).collect::<String>()
    )
}

fn grafana_panel((index, gauge): (usize, Gauge)) -> Value {
    let (metric, title) = describe(gauge);
    let unit = match gauge.unit() {
        Unit::Count => "short",
        Unit::Percent => "percentunit",
        Unit::Milliseconds | Unit::Seconds | Unit::Days => "s",
    };
    let mut steps = vec![json!({ "color": "green", "value": null })];
    if let Some(limit) = Rule::iter().find(|rule| rule.gauge() == Some(gauge)).and_then(Rule::limit)
    {
        steps.push(json!({ "color": "red", "value": gauge.unit().to_base_unit(limit.into()) }));
    }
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

fn grafana_variable(name: &str, selector: &str) -> Value {
    let query = format!("label_values(menagerie_ensemble_verdict{{{selector}}}, {name})");
    json!({
        "name": name,
        "type": "query",
        "datasource": { "uid": "$source" },
        "query": query,
        "refresh": 2,
        "sort": 1,
    })
}

fn one_per_line(values: impl IntoIterator<Item = Value>) -> String {
    values.into_iter().map(|value| format!("  {value}")).collect::<Vec<_>>().join(",\n")
}

/// Renders the dashboard as JSON, with one line per variable and per Grafana panel.
fn dashboard() -> String {
    let variables = one_per_line([
        json!({ "name": "source", "type": "datasource", "query": "prometheus" }),
        grafana_variable("cluster", ""),
        grafana_variable("namespace", r#"cluster="$cluster""#),
        grafana_variable("ensemble", r#"cluster="$cluster", namespace="$namespace""#),
    ]);
    let panels = one_per_line(Gauge::iter().enumerate().map(grafana_panel));
    let head = r#""uid":"menagerie-ensemble","title":"ZooKeeper ensemble","schemaVersion":39,"graphTooltip":1,"refresh":"30s","time":{"from":"now-6h","to":"now"}"#;
    format!(
        "{{{head},\n\"templating\":{{\"list\":[\n{variables}\n]}},\n\"panels\":[\n{panels}\n]}}\n"
    )
}

#[test]
fn chart_rules_and_dashboard_are_up_to_date() {
    serde_json::from_str::<Value>(&dashboard()).unwrap();
    let mut stale = Vec::new();
    for (name, text) in [("rules.yaml", rules()), ("dashboard.json", dashboard())] {
        let path = format!("{}/../../deploy/chart/files/{name}", env!("CARGO_MANIFEST_DIR"));
        if !std::fs::read_to_string(&path).is_ok_and(|stored| stored == text) {
            std::fs::write(path, text).unwrap();
            stale.push(name);
        }
    }
    assert!(stale.is_empty(), "{stale:?} were stale and have been regenerated: commit them");
}
