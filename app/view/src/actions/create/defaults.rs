//! Fills the form for a new ensemble with the defaults of its policies.

use menagerie_model::{
    ensemble::driver::DriverKind, kubernetes::pod::PodKey, self_service::policy::Policy,
};

use super::CreateForm;

impl CreateForm {
    /// Fills in the empty fields for which one of `policies`, widest first, has a default. The
    /// narrowest one counts.
    #[must_use]
    pub fn with_defaults_of(mut self, policies: &[Policy]) -> Self {
        if self.driver.trim() != DriverKind::StatefulSet.into_str() {
            return self;
        }
        let request = self.cpu.trim();
        let fields = [
            (PodKey::CpuLimit, &mut self.cpu_limit),
            (PodKey::ImagePullSecrets, &mut self.image_pull_secrets),
            (PodKey::PriorityClass, &mut self.priority_class),
            (PodKey::ServiceAccount, &mut self.service_account),
            (PodKey::ReadOnlyRoot, &mut self.read_only_root),
        ];
        for (key, input) in fields.into_iter().filter(|(_, input)| input.trim().is_empty()) {
            let Some(default) = policies.iter().rev().find_map(|policy| policy.pod_default(key))
            else {
                continue;
            };
            let is_below_request =
                key == PodKey::CpuLimit && PodKey::Cpu.may_exceed(Some(request), Some(default));
            *input = if is_below_request { request } else { default }.to_owned();
        }
        self
    }
}

#[cfg(test)]
mod tests {
    use menagerie_model::self_service::policy::PolicyField;

    use super::*;
    use crate::self_service::policy_check::policy_errors;

    fn policy(scope: &str, lines: &[&str]) -> Policy {
        Policy {
            pod_defaults: lines.iter().map(|&line| line.into()).collect(),
            ..Policy::new(scope.parse().unwrap())
        }
        .normalized()
    }

    #[test]
    fn own_value_comes_before_the_narrowest_default() {
        let policies = [
            policy("*", &["cpuLimit=4", "readOnlyRoot=on", "imagePullSecrets=a"]),
            policy("alpha/shop", &[" cpuLimit = 1 "]),
        ];
        let form = CreateForm { read_only_root: "off".into(), ..CreateForm::default() }
            .with_defaults_of(&policies);
        assert_eq!(
            [form.cpu_limit, form.read_only_root, form.image_pull_secrets],
            ["1", "off", "a"]
        );
        assert_eq!(
            CreateForm { cpu: "2".into(), ..CreateForm::default() }
                .with_defaults_of(&policies)
                .cpu_limit,
            "2"
        );
        assert_eq!(
            CreateForm { driver: "pravega".into(), ..CreateForm::default() }
                .with_defaults_of(&policies)
                .cpu_limit,
            ""
        );
    }

    #[test]
    fn invalid_default_is_reported() {
        for lines in [
            &["heapMb=100"][..],
            &["cpuLimit"],
            &["cpuLimit=1", "cpuLimit=2"],
            &["cpuLimit=much"],
            &["serviceAccount=A B"],
        ] {
            let fields: Vec<_> = policy_errors(&policy("*", lines))
                .into_iter()
                .map(|invalid| invalid.field)
                .collect();
            assert_eq!(
                fields,
                [menagerie_model::form_field::Field::Policy(PolicyField::PodDefaults)],
                "{lines:?}"
            );
        }
    }
}
