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
  - Overview:
      - index.md
      - Features: features.md
      - Limits: limits.md
      - Performance: performance.md
  - Install:
      - Deployment: deployment.md
      - Kubernetes: kubernetes.md
      - Checking an installation: doctor.md
  - Configure:
      - Settings: configuration.md
      - Mail: providers/mail.md
      - Login providers and registers: providers/login.md
      - Telephone: providers/telephone.md
      - Fiks IO: fiks-io.md
      - Case types: case-types.md
  - Administer:
      - Reliability: reliability.md
      - Failover: failover.md
      - Tracing: tracing.md
      - Runbook: repository/deploy/runbook/README.md
      - Privacy and accessibility: privacy.md
      - Lifetimes and retention: periods.md
      - Compatibility: compatibility.md
      - Changelog: repository/CHANGELOG.md
      - Security: repository/SECURITY.md
  - Behaviour:
      - Accounts and login: behaviour/accounts.md
      - The one-page form: behaviour/one-page-form.md
      - Known answers and warnings: behaviour/answers.md
      - A firm's start page: behaviour/start-page.md
      - The app and offline use: behaviour/app.md
      - The case form: behaviour/case-form.md
      - The operator portal: behaviour/operator-portal.md
      - Staff case page: behaviour/case-page.md
      - The firm's case page: behaviour/firm-case-page.md
      - Standard texts: behaviour/standard-texts.md
      - The property page: properties.md
      - The case queue: behaviour/queue.md
      - Files and the journal: behaviour/journal.md
      - Redaction: behaviour/redaction.md
      - Access requests: access-requests.md
      - Archive: archive.md
      - Public journal: public-journal.md
      - Retention of cases: retention.md
      - Shut-offs and alerts to residents: shut-offs.md
      - Wording of letters and messages: wording.md
      - Map layers: map-layers.md
      - Fees: fees.md
      - Rules and opinions: behaviour/rules.md
      - Objections: behaviour/objections.md
      - Messages: behaviour/messages.md
      - Reports: behaviour/reports.md
      - Emergencies: behaviour/emergencies.md
      - Publishing: behaviour/publishing.md
  - API:
      - HTTP API: api.md
      - From key to webhook: programmers-guide.md
      - Change feed: feed.md
      - As-built data: as-built.md
      - Webhooks: webhooks.md
  - Develop:
      - Architecture: architecture.md
      - Testing: testing.md
      - Contributing: repository/CONTRIBUTING.md
      - Services: repository/services/README.md
      - Gateway: repository/gateway/README.md
      - Decision records: repository/services/decisions/index.md
