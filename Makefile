# The commands of this project. Each says what it is doing; all can be interrupted and run again.
.DEFAULT_GOAL := help
LOCAL := end2end/local
TIERS := end2end/tiers
.PHONY: help demo demo-down test test-external test-cluster test-all test-down e2e clients fuzz fuzz-parsers check fmt lint lint-scripts image dist deny sqlx sqlx-check page dev-up dev-down harm harm-down bench bench-down

help: ## this list
	@awk -F ':.*## ' '/^[a-z0-9-]+:.*## / { printf "make %-14s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

demo: ## two local clusters with living ensembles, and the panel on http://127.0.0.1:8080
	@$(LOCAL)/demo.sh up

demo-down: ## takes the demo away again, whole
	@$(LOCAL)/demo.sh down

test: ## format, clippy, and the tests that need neither a kubelet nor root; FILTER=text runs only the tests with that in their name
	@$(TIERS)/fast.sh $(if $(FILTER),test $(FILTER),all)

test-external: ## the tests against dex, Alertmanager, Prometheus and PgBouncer; takes FILTER; needs root, Debian and Go
	@$(TIERS)/fast.sh external $(FILTER)

test-cluster: ## operations on real pods; takes FILTER; needs root, and leaves its node up
	@$(TIERS)/cluster.sh test $(FILTER)

e2e: ## the browser tests, against the running demo or one of their own that stays up; FILTER="arguments of Playwright"
	@$(TIERS)/browser.sh test $(FILTER)

test-all: ## everything, in parts; resumes after a failure; PARTS="harm bench" runs only those
	@$(TIERS)/all.sh $(PARTS)

test-down: ## removes what the tests left up
	@$(TIERS)/cluster.sh down && $(TIERS)/cluster.sh down lone && $(TIERS)/browser.sh down && end2end/services/services.sh down

clients: ## generates REST clients in Python and TypeScript, and runs a story of each against a running demo
	@$(LOCAL)/rest.sh clients

fuzz: ## schemathesis over the whole REST document of a running demo: 5,000 cases (CASES=n for another number); what it asks for is done
	@$(LOCAL)/rest.sh fuzz "$(or $(CASES),5000)"

fuzz-parsers: ## cargo-fuzz over our parsers, ten minutes each; TARGETS="acls logs" runs only those, MINUTES=n for another time
	@end2end/fuzz/fuzz.sh $(TARGETS)

check: ## does it compile
	cargo check --workspace --exclude frontend --exclude menagerie-bindgen --all-targets && cargo check -p frontend

fmt: ## formats the Rust code
	cargo fmt --all

lint: ## format and clippy, for the server and then for the page
	@$(TIERS)/fast.sh lint

lint-scripts: ## shellcheck, ruff, mypy, eslint, tsc and actionlint
	@$(TIERS)/static.sh scripts

image: ## the panel's image alone, as an OCI archive in dist/, without Docker
	@deploy/package/dist.sh release image

dist: ## the release, into dist/: archive, .deb, image and chart, with checksums
	@deploy/package/dist.sh release

deny: ## licences, sources and bans of all dependencies
	@$(LOCAL)/deny.sh

sqlx: ## writes the offline query data anew (.sqlx), after a query or a migration changed
	@$(LOCAL)/sqlx.sh write

sqlx-check: ## is the committed .sqlx what the migrations and queries give
	@$(LOCAL)/sqlx.sh check

page: ## builds the page alone (dev) to where a running panel looks for it
	@$(LOCAL)/wasm.sh && frontend/build.sh dev

dev-up: ## NAME=x INDEX=n: a local Kubernetes node and a Postgres to develop against; prints what to export
	@$(LOCAL)/dev.sh up "$(NAME)" "$(INDEX)"

dev-down: ## NAME=x: takes both away again
	@$(LOCAL)/dev.sh down "$(NAME)"

harm: ## random operations under random faults, judged by the members themselves; SEED=n plays one again, OPERATIONS=n (500) says for how long
	@$(LOCAL)/harm.sh run

harm-down: ## takes an interrupted harm away again
	@$(LOCAL)/harm.sh down

bench: ## the figures of a panel with 1,000 ensembles, as ratios; release build, never a timed test
	@$(LOCAL)/bench.sh run

bench-down: ## takes an interrupted bench away again
	@$(LOCAL)/bench.sh down
