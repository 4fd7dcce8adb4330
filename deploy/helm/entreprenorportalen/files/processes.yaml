# The portal's long-running processes, as in deploy/local/processes.py and deploy/compose.yaml. A unit test compares them.
#
# image:    the target in deploy/images/Containerfile
# module:   the arguments of `python -m`
# values:   the key under `processes` in values.yaml
# database: the database that must be migrated before the process starts
# keys:     whether it has key files, in the Secret RELEASE-NAME-keys
# staging:  whether it needs a scratch folder for whole files
# egress:   what it may connect to besides DNS, its database, the broker and the tracing collector
gateway:
  { image: gateway, module: [gateway], values: gateway, keys: true, egress: [web, objectStore] }
lifeline:
  { image: notify, module: [services.notify.lifeline], values: lifeline, egress: [web] }
identity:
  { image: identity, module: [services.chassis.transport.run, identity], values: identity, database: identity, keys: true, egress: [web] }
cases:
  { image: cases, module: [services.chassis.transport.run, cases], values: cases, database: cases, keys: true, egress: [] }
documents:
  image: documents
  module: [services.chassis.transport.run, documents]
  values: documents
  database: documents
  keys: true
  staging: true
  egress: [objectStore]
notify:
  { image: notify, module: [services.chassis.transport.run, notify], values: notify, database: notify, keys: true, egress: [web, mail] }
documents-inspector:
  image: documents
  module: [services.documents.inspector]
  values: inspector
  database: documents
  keys: true
  staging: true
  egress: [objectStore, clamav]
identity-relay:
  { image: identity, module: [services.chassis.relay, identity], values: relay, database: identity, egress: [] }
cases-relay:
  { image: cases, module: [services.chassis.relay, cases], values: relay, database: cases, egress: [] }
documents-relay:
  { image: documents, module: [services.chassis.relay, documents], values: relay, database: documents, egress: [] }
notify-relay:
  { image: notify, module: [services.chassis.relay, notify], values: relay, database: notify, egress: [] }
