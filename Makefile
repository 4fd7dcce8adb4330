# The commands of the portal. `make up` and `make test` set up all they need.
# Settings from the environment: PORT, SANDBOX_PORT, DATA (folder of an instance), ONLY (names of processes), AMQP_URI, BACKUPS.

LOCAL = python3 -m deploy.local

.PHONY: up down set-up status follow backup restore test check audit bench proofs fuzz faults browsers images manual-pictures

up:  ## run everything with demo data until Ctrl-C; ARGS=--no-seed for an empty portal
	@exec $(LOCAL) up $(ARGS)

down:  ## stop what runs in DATA
	@$(LOCAL) down

set-up:  ## a utility in what runs in DATA, and its first administrator; ARGS=--help
	@$(LOCAL) set-up $(ARGS)

status:  ## list the processes of what runs in DATA
	@$(LOCAL) status

follow:  ## the way of one case, from each request to the SMS; CASE=VA-2026-000001
	@$(LOCAL) follow $(CASE)

backup:  ## save what runs in DATA to the folder BACKUPS
	@$(LOCAL) backup

restore:  ## bring it back to DATA, where nothing may run; ARGS=2026-12-23T010000 for an older one
	@$(LOCAL) restore $(ARGS)

test:  ## the whole suite against a fresh instance; ARGS="tests/unit -k x" for a part
	@$(LOCAL) test $(ARGS)

check:  ## style, types, import rules, architecture tests
	@$(LOCAL) check

audit:  ## published advisories for the locked packages
	@$(LOCAL) audit

bench:  ## measure, and write the results
	@$(LOCAL) bench $(ARGS)

proofs:  ## break things on purpose and compare the ledgers
	@$(LOCAL) proofs $(ARGS)

manual-pictures:  ## take the manual's pictures of screens anew, from a demo of its own
	@$(LOCAL) manual-pictures

images:  ## build the images, run them, and do the main job with the containers; as root
	@$(LOCAL) images

browsers:  ## the main job in Firefox and in Safari's engine
	@BROWSERS=firefox $(LOCAL) test tests/browsers $(ARGS)

fuzz:  ## generated requests over the whole description of the API, as people of each role
	@$(LOCAL) fuzz $(ARGS)

faults:  ## put 60 faults into a copy of the code, one at a time, and see how many the tests notice; ARGS="--seed 1"
	@$(LOCAL) faults $(ARGS)
