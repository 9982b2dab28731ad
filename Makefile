# Project commands. Each prints its progress, and can be interrupted and run again.
.DEFAULT_GOAL := help
LOCAL := end2end/local
TIERS := end2end/tiers
.PHONY: help demo demo-down test test-external test-cluster test-all test-down e2e clients fuzz fuzz-parsers check fmt lint lint-scripts manual image dist deny sqlx sqlx-check reference page dev-up dev-down incidents chaos chaos-down bench bench-down

help: ## list the targets
	@awk -F ':.*## ' '/^[a-z0-9-]+:.*## / { printf "make %-14s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

demo: ## start two local clusters with running ensembles, and Menagerie on http://127.0.0.1:8080
	@$(LOCAL)/demo.sh up

demo-down: ## stop the demo and remove it completely
	@$(LOCAL)/demo.sh down

test: ## run the format check, clippy and the tests that need neither a kubelet nor root; FILTER=text runs only tests whose name contains it
	@$(TIERS)/fast.sh $(if $(FILTER),test $(FILTER),all)

test-external: ## run the tests against dex, Alertmanager, Prometheus and PgBouncer; accepts FILTER; needs root, Debian and Go
	@$(TIERS)/fast.sh external $(FILTER)

test-cluster: ## test operations on real pods; accepts FILTER; needs root, and leaves its node running
	@$(TIERS)/cluster.sh test $(FILTER)

e2e: ## run the browser tests against the running demo, or start one and leave it running; FILTER="Playwright arguments"
	@$(TIERS)/browser.sh test $(FILTER)

test-all: ## run all tests, in parts; resumes after a failure; PARTS="chaos bench" runs only those parts
	@$(TIERS)/all.sh $(PARTS)

test-down: ## remove everything that the tests left running
	@$(TIERS)/cluster.sh down && $(TIERS)/cluster.sh down lone && $(TIERS)/browser.sh down && end2end/services/services.sh down

clients: ## generate Python and TypeScript REST clients, and run a scenario with each against a running demo
	@$(LOCAL)/rest.sh clients

fuzz: ## fuzz the whole REST API of a running demo with schemathesis; its requests change the demo; CASES=n (default 5,000)
	@$(LOCAL)/rest.sh fuzz "$(or $(CASES),5000)"

fuzz-parsers: ## fuzz the parsers with cargo-fuzz; TARGETS="acls logs" runs only those; MINUTES=n per target (default 10)
	@end2end/fuzz/fuzz.sh $(TARGETS)

check: ## check that the code compiles
	cargo check --workspace --exclude frontend --exclude menagerie-bindgen --all-targets && cargo check -p frontend

fmt: ## format the Rust code
	cargo fmt --all

lint: ## run the format check and clippy, for the server and then the frontend
	@$(TIERS)/fast.sh lint

lint-scripts: ## run shellcheck, ruff, mypy, eslint, tsc and actionlint
	@$(TIERS)/static.sh scripts

manual: ## build the manual in target/manual, and check the links of all Markdown files
	@$(TIERS)/static.sh manual

image: ## build only the container image, as an OCI archive in dist/, without Docker; PROFILE=release leaves out LTO
	@deploy/package/dist.sh $(or $(PROFILE),dist) image

dist: ## build the release in dist/: archive, .deb, image and chart, with checksums
	@deploy/package/dist.sh $(or $(PROFILE),dist)

deny: ## check the licences, sources and bans of all dependencies
	@$(LOCAL)/deny.sh

sqlx: ## regenerate the offline query data (.sqlx) after changing a query or migration
	@$(LOCAL)/sqlx.sh write

sqlx-check: ## check that the committed .sqlx matches the migrations and queries
	@$(LOCAL)/sqlx.sh check

reference: ## regenerate the pages of docs/reference after changing a command, key, chart value, metric, alert rule or error
	UPDATE_REFERENCE=1 cargo test --quiet --workspace --exclude frontend --exclude menagerie-bindgen --features menagerie-state/fixtures \
	  --lib --bins reference_is_current

page: ## build only the frontend (dev), into the directory that a running server loads it from
	@frontend/build.sh dev

dev-up: ## NAME=x INDEX=n: start a local Kubernetes node and Postgres for development; prints the variables to export
	@$(LOCAL)/dev.sh up "$(NAME)" "$(INDEX)"

dev-down: ## NAME=x: remove the node and Postgres that dev-up started
	@$(LOCAL)/dev.sh down "$(NAME)"

incidents: ## provoke real faults, check the named cause and follow the advice; NAMES="disk-full epoch-ahead" runs only those; needs root
	@$(TIERS)/cluster.sh incidents $(NAMES)

chaos: ## run random operations under random faults, verified by querying the members directly; SEED=n replays a run; OPERATIONS=n (default 500); ROUNDS=n changes to znodes (default 42)
	@$(TIERS)/fast.sh chaos
	@$(TIERS)/cluster.sh chaos
	@$(LOCAL)/chaos.sh run

chaos-down: ## clean up after an interrupted `make chaos`
	@$(TIERS)/cluster.sh down tenants
	@$(LOCAL)/chaos.sh down

bench: ## benchmark a release build with 1,000 ensembles; reports ratios to baselines, and is not a timed test
	@$(LOCAL)/bench.sh run

bench-down: ## clean up after an interrupted `make bench`
	@$(LOCAL)/bench.sh down
