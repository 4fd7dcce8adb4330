# The commands of a checkout. Each installs what it needs.
# Environment: PORT, SANDBOX_PORT, DATA (data folder), ONLY (names of processes), AMQP_URI, BACKUPS.

LOCAL = python3 -m deploy.local

.PHONY: up cluster node down set-up status doctor follow backup restore export test test-system test-deps coverage format check docs audit bench proofs fuzz faults browsers images manual-pictures

up:  ## run everything with demo data until Ctrl-C; ARGS=--no-seed for an empty portal
	@exec $(LOCAL) up $(ARGS)

cluster:  ## run the portal as a cluster on this machine, to try failover; see docs/failover.md
	@exec $(LOCAL) cluster $(ARGS)

node:  ## kill, stop, start, cut or heal one process; ARGS="kill primary"
	@$(LOCAL) node $(ARGS)

down:  ## stop the portal that runs in DATA
	@$(LOCAL) down

set-up:  ## create a utility and its first administrator; ARGS=--help
	@$(LOCAL) set-up $(ARGS)

status:  ## list the portal's processes
	@$(LOCAL) status

doctor:  ## check the servers and providers; ARGS=--help
	@$(LOCAL) doctor $(ARGS)

follow:  ## trace a case from HTTP request to SMS; CASE=VA-2026-000001
	@$(LOCAL) follow $(CASE)

backup:  ## back up the running portal to the folder BACKUPS
	@$(LOCAL) backup

restore:  ## restore the newest backup while the portal is stopped; ARGS=2026-12-23T010000 for an older one
	@$(LOCAL) restore $(ARGS)

export:  ## write a utility's data in open formats; ARGS=/srv/export
	@$(LOCAL) export $(ARGS)

test:  ## the quick unit and storage tests, and the main job over the API; ARGS="tests/browser -k x" runs any test
	@$(LOCAL) test $(ARGS)

test-system:  ## a whole portal over the API and in a browser; installs Chromium, GDAL, LibreOffice and fonts
	@$(LOCAL) test-system $(ARGS)

test-deps:  ## install what test-system needs, without running it
	@$(LOCAL) test-deps

coverage:  ## branch coverage of the unit and storage tests
	@$(LOCAL) coverage

format:  ## format the Python code and the templates
	@$(LOCAL) format

check:  ## ruff, djLint, mypy, the JavaScript linter, import contracts, architecture tests
	@$(LOCAL) check

docs:  ## build the documentation site in var/site
	@$(LOCAL) docs

audit:  ## published advisories for the locked packages
	@$(LOCAL) audit

bench:  ## run the benchmarks
	@$(LOCAL) bench $(ARGS)

proofs:  ## run the reliability checks; also installs Ceph, Postfix, Dovecot, Prometheus and Caddy
	@$(LOCAL) proofs $(ARGS)

manual-pictures:  ## retake the screenshots of the README and both manuals from a temporary demo
	@$(LOCAL) manual-pictures

images:  ## build the images, run them, and do the main job with the containers; as root
	@$(LOCAL) images

browsers:  ## submit a notice and a meter swap in Firefox and in Safari's engine
	@BROWSERS=firefox $(LOCAL) test tests/browsers $(ARGS)

fuzz:  ## send requests generated from the OpenAPI description
	@$(LOCAL) fuzz $(ARGS)

faults:  ## mutation testing with 60 faults; ARGS="--seed 1"
	@$(LOCAL) faults $(ARGS)
