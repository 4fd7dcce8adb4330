# For each page of the manual: the words in which it states a period, and the constant that must equal it.
deploy/runbook/AccountRejected.md:
  wait for up to 30 days: services.notify.delivery.rules.account_faults:LONGEST_WAIT
  retried every two minutes: services.notify.delivery.rules.account_faults:LONGEST_PAUSE
  six hours after the last such bounce: services.notify.delivery.rules.account_faults:SENDER_FAULT_LASTS
docs/api.md:
  14 days before it expires: services.identity.api_keys.rules:EXPIRY_WARNING
docs/architecture.md:
  confirmed a call within 3 seconds: services.notify.lifeline.policy:GRACE
  further lifeline waits 4 s: services.notify.lifeline.policy:TAKEOVER
  more, at most 12 s: services.notify.lifeline.policy:LONGEST_STANDBY
  65 s, plus: services.documents.inspector.quarantine:MIN_LEASE
  "its lease: 30 s": services.notify.delivery.rules.delivery:LEASE[sms]
  "waits for its lease: 30 s": services.notify.delivery.rules.delivery:LEASE[call]
  90 s for mail: services.notify.delivery.rules.delivery:LEASE[email]
docs/archive.md:
  message id after an hour: services.documents.archive.rules:RECEIPT_WAITS[0]
  after three more days: services.documents.archive.rules:RECEIPT_WAITS[1]
  or a day: services.documents.archive.rules:ACKNOWLEDGED_WAIT
  no receipt for a day: services.documents.archive.rules:OVERDUE_AFTER
docs/behaviour/accounts.md:
  erased an hour later: services.identity.practice.rules:ERASED_AFTER
docs/behaviour/case-page.md:
  for at most 60 seconds after: services.cases.search.store.presence:LIFETIME
docs/behaviour/emergencies.md:
  more than 3 seconds late: services.notify.incidents.urgent_work:LATE
  waits up to 15 seconds: services.notify.incidents.urgent_work:LIFELINE_REPORTS_WITHIN
  5 minutes at severity 1: services.notify.on_call.rules.escalation:ESCALATE_AFTER[1]
  15 minutes at severity 2: services.notify.on_call.rules.escalation:ESCALATE_AFTER[2]
  otherwise 60 minutes: services.notify.on_call.rules.escalation:ESCALATE_AFTER[3]
  and otherwise 60 minutes: services.notify.on_call.rules.escalation:ESCALATE_AFTER[4]
  Planned work lasts 30 days: services.cases.sites.rules:USUAL_DURATION
  overrun by 14 days: services.cases.sites.rules:OVERRUN
  delivered in the last two years: services.cases.sites.rules:SURVEY_AGE
  the leader after ten minutes: services.notify.incidents.drills:ESCALATE_AFTER
  90 seconds for batched: services.notify.lifeline.policy:GRACE_GATHERED
  covers eight weeks: services.notify.on_call.phone_schedule:HORIZON
  when 4 weeks remain: services.notify.on_call.phone_schedule:REPUBLISH_MARGIN
  urgent message is a minute late: services.notify.incidents.operations.monitoring:LATE
docs/behaviour/firm-case-page.md:
  attempts per firm in 24 hours: services.cases.firm_requests.rules:ATTEMPT_WINDOW
  After 14 days, or when the case ends: services.cases.firm_requests.rules:TAKEOVER_LIFETIME
docs/behaviour/journal.md:
  unopened after a week: services.documents.files.rules.case_rules:REMIND_AFTER
docs/behaviour/messages.md:
  sent again after 15 seconds: services.notify.delivery.rules.delivery:EMERGENCY_TIMEOUT
  queried after 60 seconds: services.notify.delivery.rules.delivery:UNKNOWN_PAUSE[ordinary]
docs/behaviour/operator-portal.md:
  extension at most once a minute: services.identity.people.rules.lifetimes:IDLE_REFRESH_INTERVAL
docs/behaviour/publishing.md:
  never attached is deleted after a day: services.documents.files.sweeps:UNUSED_FOR
  three days before the sign-up deadline: services.notify.seminars.sweeps:ANSWERS_ARE_DUE
docs/behaviour/reports.md:
  at most ten years apart: services.cases.reports.operations:MAX_PERIOD
  in the past 365 days: services.cases.reports.sweeps:PUBLISHED_PERIOD
docs/behaviour/rules.md:
  at most 366 days ahead: services.cases.opinions.operations.opinions:LONGEST_WAIT
docs/configuration.md:
  has been delayed for a minute: gateway.emergency.heartbeat:LATE
  or e-mail address in a day: services.identity.store.sends:DAY
docs/operating.md:
  deleted 30 days after they are found: services.documents.inspector.check_store:UNCLAIMED_RETENTION
docs/limits.md:
  reply by mail, within 30 days: services.notify.delivery.inbound.replies:ANSWERED_WITHIN
  messages a day on that case: services.cases.messages.writing:EMAIL_LIMIT_WINDOW
docs/meters.md:
  at least 14 days after the job: services.cases.meters.rules:BOOKED_WITHIN
docs/behaviour/meter-jobs.md:
  addresses in 24 hours: services.cases.meters.operations:LOOKUP_WINDOW
  at most 60 days apart: services.cases.meters.billing:SAME_JOB_WITHIN
docs/owners.md:
  an answer within a week: services.cases.owners.rules:TIME_TO_ANSWER
docs/paper-cases.md:
  up to 366 days ago: services.cases.staff_cases.operations.registration:MAX_AGE
  six weeks, unless a party: services.cases.case.deemed_grant:PERIOD
docs/providers/login.md:
  Cache | 24 hours: services.identity.store.enhetsregisteret:CACHE_TTL
docs/providers/mail.md:
  sent again for up to three days: services.notify.delivery.rules.delivery:DEFAULT_LIFETIME
  paused for ten minutes: services.notify.delivery.rules.account_faults:ALERT_AFTER
  in the daytime, once a day: services.notify.delivery.account_alarms:REMIND_EVERY
docs/providers/telephone.md:
  looked up after 10 minutes: services.notify.delivery.rules.delivery:LOOK_UP_AFTER
  over 15 minutes old: gateway.hooks.vonage:STALE_REPLY
docs/public-journal.md:
  the last 30 published days: services.documents.public_journal.operations:DEFAULT_PERIOD
  can be one year long: services.documents.public_journal.operations:LONGEST_PERIOD
docs/retention.md:
  A week later: services.documents.retention.sweeps:GRACE_PERIOD
  ordered again after 30 days: services.documents.retention.store:ORDER_AGAIN_AFTER
docs/security-monitoring.md:
  once an hour for each reader: services.chassis.db.reads:INTERVAL
  appears after 15 seconds: services.chassis.db.trail:CLOCK_MARGIN
docs/shut-offs.md:
  two hours into the morning: services.notify.public_notices.alerts:TIME_TO_PREPARE
docs/webhooks.md:
  A mail warns 14 days before: services.notify.webhooks.rules:EXPIRY_WARNING
  After 3 days it is marked: services.notify.webhooks.rules:RETRY_PERIOD
gateway/features/documents/chapters/en/dokumenter.md:
  restrictions that end within 30 days: services.documents.journal.store.journals:ENDING_WINDOW
gateway/features/home/chapters/en/ansatt.md:
  after 15 minutes of inactivity: services.identity.people.rules.lifetimes:SESSION[operator].idle
gateway/features/login/chapters/en/innlogging.md:
  after 30 minutes of inactivity: services.identity.people.rules.lifetimes:SESSION[contractor].idle
gateway/features/firms/chapters/en/foretaket.md:
  Once a year we ask: services.identity.store.firms:YEARLY
gateway/features/problem_reports/chapters/en/feilmeldinger.md:
  two weeks after it is fixed: services.notify.problem_reports.operations:SHOWN_AFTER_FIX
gateway/features/public_notices/chapters/en/driftsmeldinger.md:
  not published within five minutes: services.notify.public_notices.approval:CALL_AFTER
