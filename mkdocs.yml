# Built by `make docs`, which first copies docs/ and the files it links to into docs_dir.
site_name: Entreprenørportalen
site_description: A self-hosted contractor portal for Norwegian water utilities
docs_dir: var/site-source
site_dir: var/site
use_directory_urls: false

theme:
  name: material
  font: false  # The default loads fonts from Google.
  features: [content.code.copy, navigation.sections, navigation.footer]

markdown_extensions:
  - tables
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true

validation:
  links:
    not_found: warn
    anchors: warn
    absolute_links: warn
    unrecognized_links: warn
  nav:
    omitted_files: warn

not_in_nav: |
  /repository/

nav:
  - index.md
  - Evaluate:
      - Features: features.md
      - A firm's start page: behaviour/start-page.md
      - The one-page form: behaviour/one-page-form.md
      - The case form: behaviour/case-form.md
      - Known answers and warnings: behaviour/answers.md
      - The firm's case page: behaviour/firm-case-page.md
      - The app and offline use: behaviour/app.md
      - Limits: limits.md
      - Reliability: reliability.md
      - Performance: performance.md
  - Install and run:
      - Installation: deployment.md
      - Backup and restore: backup.md
      - Operating a site: operating.md
      - Fitting the portal to a utility: small-utilities.md
      - Take all data out: leaving.md
      - Exported files: export-files.md
      - Kubernetes: kubernetes.md
      - Settings: configuration.md
      - Mail: providers/mail.md
      - Login providers and registers: providers/login.md
      - Telephone: providers/telephone.md
      - Checking an installation: doctor.md
      - Failover: failover.md
      - Tracing: tracing.md
      - Runbook: repository/deploy/runbook/README.md
      - Changelog: repository/CHANGELOG.md
      - Security: repository/SECURITY.md
  - Casework:
      - The operator portal: behaviour/operator-portal.md
      - The case queue: behaviour/queue.md
      - Search for staff: behaviour/search.md
      - Staff case page: behaviour/case-page.md
      - Objections: behaviour/objections.md
      - Deadlines and reminders: deadlines.md
      - Conflicts and questions: behaviour/conflicts.md
      - Outages and advisories: behaviour/outages.md
      - Standard texts: behaviour/standard-texts.md
      - Messages: behaviour/messages.md
      - Paper cases: paper-cases.md
      - The property page: properties.md
      - As-built data: as-built.md
      - Reports: behaviour/reports.md
  - Duty centre:
      - Emergencies: behaviour/emergencies.md
      - Rotations: behaviour/rotations.md
      - Shut-offs and alerts to residents: shut-offs.md
  - Archive:
      - Files and the journal: behaviour/journal.md
      - Redaction: behaviour/redaction.md
      - Access requests: access-requests.md
      - Public journal: public-journal.md
      - Archive: archive.md
      - Fiks IO: fiks-io.md
      - Retention of cases: retention.md
  - Administer:
      - Accounts and login: behaviour/accounts.md
      - Case types: case-types.md
      - approvals.md
      - related-cases.md
      - Rules and opinions: behaviour/rules.md
      - Wording of letters and messages: wording.md
      - Fees: fees.md
      - The owner's confirmation: owners.md
      - Repair orders: repair-orders.md
      - The meter register: meters.md
      - Meter jobs and billing: behaviour/meter-jobs.md
      - Imports: imports.md
      - Map layers: map-layers.md
      - Publishing: behaviour/publishing.md
      - Privacy and accessibility: privacy.md
      - Security monitoring: security-monitoring.md
      - Lifetimes of codes, links and data: periods.md
  - Integrate:
      - From key to webhook: programmers-guide.md
      - HTTP API: api.md
      - Change feed: feed.md
      - Webhooks: webhooks.md
      - Compatibility: compatibility.md
  - Develop:
      - Contributing: repository/CONTRIBUTING.md
      - Architecture: architecture.md
      - Testing: testing.md
      - Services: repository/services/README.md
      - Gateway: repository/gateway/README.md
      - Decision records: repository/services/decisions/index.md
