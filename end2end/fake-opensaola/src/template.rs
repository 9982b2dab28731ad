//! Template rendering as in OpenSaola: the tree is serialised with its templates unquoted, executed
//! as a Go template, and parsed as YAML.
//!
//! As a result, a value with a line break creates new keys, the last duplicate key wins, and a
//! missing value renders as `<no value>`.

use serde_json::Value;
use serde_saphyr::options::DuplicateKeyPolicy;

mod action;

use action::Action;

/// Executes the templates in `tree` against `data`.
pub fn render(tree: &Value, data: &Value) -> Result<Value, String> {
    let mut text = String::new();
    write_yaml(tree, 0, &mut text);
    let text = execute(&text, data)
        .map_err(|error| format!("template: {}:{error}", uuid::Uuid::now_v7()))?;
    let options = serde_saphyr::options! { duplicate_keys: DuplicateKeyPolicy::LastWins };
    serde_saphyr::from_str_with_options(&text, options)
        .map_err(|error| format!("error converting YAML to JSON: {error}"))
}

fn write_yaml(value: &Value, depth: usize, text: &mut String) {
    let indent = "  ".repeat(depth);
    match value {
        Value::Object(map) if !map.is_empty() => {
            for (name, value) in map {
                text.push_str(&format!("\n{indent}{}:", Value::from(name.as_str())));
                write_yaml(value, depth + 1, text);
            }
        }
        Value::Array(items) if !items.is_empty() => {
            for item in items {
                text.push_str(&format!("\n{indent}-"));
                write_yaml(item, depth + 1, text);
            }
        }
        Value::String(template) if template.contains("{{") => {
            text.push(' ');
            text.push_str(template);
        }
        scalar => text.push_str(&format!(" {scalar}")),
    }
}

/// Executes a template. Supports paths, `eq`, `if`, `else if`, `else` and `end`.
pub fn execute(text: &str, data: &Value) -> Result<String, String> {
    let mut out = String::new();
    // One entry per open `if`: whether its current branch is taken, and whether any branch was.
    let mut open_ifs: Vec<(bool, bool)> = Vec::new();
    let mut rest = text;
    while let Some(start) = rest.find("{{") {
        let line = 1 + text[..text.len() - rest.len() + start].matches('\n').count();
        let end =
            rest[start..].find("}}").ok_or_else(|| format!("{line}: unclosed action"))? + start;
        let is_active = open_ifs.iter().all(|(taken, _)| *taken);
        if is_active {
            out.push_str(&rest[..start]);
        }
        let with_line = |error: String| format!("{line}: {error}");
        match Action::parse(&rest[start + 2..end]).map_err(with_line)? {
            Action::If(condition) => {
                let taken = is_active && condition.is_truthy(data);
                open_ifs.push((taken, taken || !is_active));
            }
            Action::Else(condition) => {
                let (taken, done) =
                    open_ifs.last_mut().ok_or_else(|| with_line("unexpected {{else}}".into()))?;
                *taken = !*done && condition.is_none_or(|condition| condition.is_truthy(data));
                *done |= *taken;
            }
            Action::End => {
                open_ifs.pop().ok_or_else(|| with_line("unexpected {{end}}".into()))?;
            }
            Action::Print(value) if is_active => out.push_str(&value.render(data)),
            Action::Print(_) => {}
        }
        rest = &rest[end + 2..];
    }
    if !open_ifs.is_empty() {
        return Err("1: unexpected EOF".into());
    }
    out.push_str(rest);
    Ok(out)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn line_break_in_value_overrides_earlier_key() {
        let tree =
            json!({"replicas": "{{ .Necessary.replicas }}", "version": "{{ .Necessary.version }}"});
        let rendered =
            render(&tree, &json!({"Necessary": {"replicas": 1, "version": "3.7.2\nreplicas: 7"}}));
        assert_eq!(rendered, Ok(json!({"replicas": 7, "version": "3.7.2"})));
    }

    #[test]
    fn missing_value_renders_as_no_value() {
        let rendered = render(
            &json!({"repository": "{{ .Necessary.repository }}/zookeeper"}),
            &json!({"Necessary": {}}),
        );
        assert_eq!(rendered, Ok(json!({"repository": "<no value>/zookeeper"})));
    }

    #[test]
    fn only_known_versions_have_a_tag() {
        let tag = r#"{{ if eq .v "3.7.1" }}3.7.1-2{{ else if eq .v "3.7.2" }}3.7.2{{ end }}"#;
        let tag_for = |version: &str| execute(tag, &json!({"v": version}));
        assert_eq!(
            (tag_for("3.7.1"), tag_for("3.7.2"), tag_for("3.8.0")),
            (Ok("3.7.1-2".into()), Ok("3.7.2".into()), Ok(String::new()))
        );
    }

    #[test]
    fn unknown_function_is_an_error() {
        assert_eq!(
            execute("{{ shout .v }}", &json!({})),
            Err("1: function \"shout\" not defined".into())
        );
    }
}
