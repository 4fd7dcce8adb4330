# The expected response of each route to each caller, for an object of one firm at one utility.
#
# A route that is missing here fails tests/architecture/test_access_rules.py. Add it to the rule that states its intended
# (not its observed) behaviour, or write a new rule:
#
# - of: the routes' portal: contractor, operator or both. Users of the other portal get 404 for API routes. A page's
#   path may have a different meaning there, with its own entry.
# - in: the authorised callers. They get a success, a redirect, or 409, 422, 428 or 429.
# - 401, 403, 404, 409: the callers who get exactly that status.
# - else: the status for the portal's remaining callers; never `in`.
# - routes: each route and its payload: `body` (JSON), `form` or `query`. `with` overrides a default object
#   (objects.py). `last` marks a destructive route: `true` removes the object, `others` ends the caller's other
#   sessions, `self` ends the caller's own (so only one caller requests it), and `firm` removes the firm.
#
# A route that ends with `*` covers every staff action that is not listed elsewhere.
#
# Callers: firm (firm_admin, applicant, field_worker, reader), foreign (the administrators of another firm, a pending
# firm and a suspended firm), key (an API key with every scope), staff (each role separately) and neighbour (all roles,
# at another utility). Anonymous clients get 401 on every route here.

- rule: Every user manages their own account
  of: both
  in: [firm, foreign, staff, neighbour]
  403: [key]
  routes:
    GET /api/v1/sessions:
    GET /api/v1/me:
    PATCH /api/v1/me: {body: {language: nb}}
    GET /api/v1/me/export:
    GET /api/v1/me/export/{part}: {with: {part: own_part}}
    GET /api/v1/me/activity:
    GET /api/v1/saved-views:
    POST /api/v1/saved-views: {body: {name: Mine, filters: {}}}
    GET /api/v1/addresses: {query: "q=Eksempel"}
    GET /velkommen:
    POST /velkommen: {form: {}}
    GET /oving:
    GET /min-side:
    GET /min-side/personvern:
    GET /min-side/aktivitet:
    GET /min-side/varsler:
    POST /min-side/varsler: {form: {quiet_from: "21", quiet_until: "7"}}
    GET /min-side/varsler/{case_id}:
    POST /min-side/varsler/{case_id}: {form: {muted: "no"}}
    GET /api/v1/me/notifications:
    PUT /api/v1/me/notifications: {body: {}}
    PUT /api/v1/me/notifications/{case_id}: {body: {muted: false}}
    GET /min-side/kalender:
    POST /min-side/kalender: {form: {}}
    GET /api/v1/calendar-addresses:
    POST /api/v1/calendar-addresses:
    GET /min-side/mine-data.json:
    POST /min-side/slett-bruker: {form: {}}
    GET /api/v1/me/factors:
    GET /api/v1/me/passkeys:
    GET /api/v1/me/security-events:
    POST /api/v1/me/totp:
    POST /api/v1/me/totp/confirm: {body: {code: ""}}
    POST /api/v1/me/passkeys: {body: {name: Nøkkel, credential: "{{}}"}}
    POST /api/v1/me/passkeys/options:
    POST /api/v1/me/recovery-codes: {last: others}
    POST /api/v1/me/mobile: {body: {mobile: none}}
    POST /api/v1/me/mobile/confirm: {body: {code: "000000"}}
    POST /api/v1/me/password: {body: {current: x, password: x}}
    POST /api/v1/sessions/current/step-up: {body: {method: sms, code: "000000"}}
    POST /api/v1/sessions/current/step-up/code:
    POST /api/v1/sessions/current/step-up/options:
    DELETE /api/v1/sessions: {last: self}
    GET /min-side/sikkerhet:
    GET /min-side/sikkerhet/app:
    GET /min-side/sikkerhet/bekreft:
    GET /min-side/sikkerhet/hendelser:
    GET /min-side/sikkerhet/koder:
    GET /min-side/sikkerhet/mobil:
    GET /min-side/sikkerhet/passnokler:
    GET /min-side/sikkerhet/passord:
    POST /min-side/sikkerhet/bekreft: {form: {method: sms, code: "000000"}}
    POST /min-side/sikkerhet/koder: {form: {}, last: others}
    POST /min-side/sikkerhet/mobil: {form: {mobile: none}}
    POST /min-side/sikkerhet/passnokler: {form: {name: Nøkkel}}
    POST /min-side/sikkerhet/passord: {form: {current: x, password: x}}
    POST /min-side/sikkerhet/logg-ut-overalt: {form: {}, last: self}
    POST /visninger: {form: {name: Min, filters: "", back: /}}
    DELETE /api/v1/sessions/current: {last: self}
    POST /logg-ut: {last: self}

- rule: Another user's item, or an unknown one, is not found
  of: both
  404: [firm, foreign, staff, neighbour]
  403: [key]
  routes:
    GET /papirer: {query: "dokument={document_id}"}
    GET /papirer/vist: {query: "dokument={document_id}"}
    DELETE /api/v1/saved-views/{view_id}:
    POST /visninger/{view_id}/slett: {form: {}}
    GET /oving/bytt:
    GET /oving/ut:
    POST /oving/nullstill: {form: {}}
    PATCH /api/v1/me/passkeys/{passkey_id}: {body: {name: Ny}}
    DELETE /api/v1/me/passkeys/{passkey_id}:
    DELETE /api/v1/me/totp:
    POST /min-side/sikkerhet/app: {form: {code: "000000"}}
    POST /min-side/sikkerhet/app/fjern: {form: {}}
    POST /min-side/sikkerhet/passnokler/{passkey_id}/fjern: {form: {}}
    POST /min-side/sikkerhet/passnokler/{passkey_id}/navn: {form: {new_name: Ny}}

- rule: Every firm's user may link their account to Ansattporten
  of: contractor
  in: [firm, foreign]
  403: [key]
  routes:
    GET /min-side/sikkerhet/ansattporten:
    GET /min-side/sikkerhet/ansattporten/koble:

- rule: A user without a link to Ansattporten has none to remove
  of: contractor
  404: [firm, foreign]
  403: [key]
  routes:
    DELETE /api/v1/me/ansattporten:
    POST /min-side/sikkerhet/ansattporten/fjern: {form: {}}

- rule: Only its owner ends a session
  of: both
  in: [firm_admin]
  403: [key]
  else: 404
  routes:
    DELETE /api/v1/sessions/{session_id}: {last: true}
    POST /min-side/okter/{session_id}/avslutt: {last: true, form: {}, with: {session_id: spare_session_2}}

- rule: A user can switch only to their own firms
  of: both
  in: [firm]
  404: [foreign, staff, neighbour]
  403: [key]
  routes:
    PUT /api/v1/sessions/current/acting: {body: {firm_id: "{firm_id}", utility: fjordby}}
    POST /min-side/foretak: {form: {acting: "{firm_id}@fjordby"}}

- rule: Users and API keys list their own cases
  of: both
  in: [firm, foreign, key, staff, neighbour]
  routes:
    GET /api/v1/cases:
    GET /api/v1/cases.csv:
    GET /api/v1/events:

- rule: A firm's users and API keys list the firm's own data
  of: contractor
  in: [firm, foreign, key]
  routes:
    GET /api/v1/firm:
    GET /api/v1/firm/letters:
    GET /api/v1/overview:
    GET /api/v1/usual-types:
    GET /api/v1/fitters:
    GET /api/v1/case-invitations:
    GET /api/v1/firm-requests:
    GET /api/v1/invoice-lines:
    GET /api/v1/invoice-lines.csv:
    GET /api/v1/firm/qualifications:
    GET /api/v1/firm/utilities:
    GET /api/v1/former-cases:
    POST /api/v1/survey-checks: {form: {}}

- rule: Each firm has its own pages
  of: contractor
  in: [firm, foreign]
  403: [key]
  routes:
    GET /saker:
    GET /saker/ny:
    GET /saker/invitasjoner:
    GET /foresporsler:
    GET /gebyrer:
    GET /foresporsler/overta:
    GET /foretaket:
    GET /foretaket/kompetanse:
    GET /foretaket/verk:
    GET /sjekk-innmaling:
    POST /sjekk-innmaling: {form: {}}

- rule: A redisplayed form names only documents that the caller may read
  of: both
  in: [firm, foreign, staff, neighbour]
  403: [key]
  routes:
    GET /saker/{case_id}/filer/{name}: {with: {case_id: draft}}

- rule: A case is readable by its firm, the firm's API keys and staff who read cases
  of: both
  in: [firm, key, readers]
  404: [foreign, blind, neighbour]
  routes:
    GET /api/v1/cases/{case_id}:
    GET /api/v1/cases/{case_id}/timeline:
    GET /api/v1/cases/{case_id}/map:
    GET /api/v1/cases/{case_id}/submissions:
    GET /api/v1/cases/{case_id}/messages:
    GET /api/v1/cases/{case_id}/documents:
    GET /api/v1/cases/{case_id}/documents.zip:
    GET /api/v1/cases/{case_id}/documents.pdf:
    DELETE /api/v1/cases/{case_id}/files/{document_id}:
    GET /api/v1/documents/{document_id}:
    GET /api/v1/documents/{document_id}/content:
    GET /api/v1/documents/{document_id}/geojson:
    GET /api/v1/documents/{document_id}/page:

- rule: Shared case pages have the same readers, except API keys
  of: both
  in: [firm, readers]
  404: [foreign, blind, neighbour]
  403: [key]
  routes:
    POST /api/v1/cases/{case_id}/seen:
    GET /saker/{case_id}/meldinger:
    GET /saker/{case_id}/kart:
    GET /saker/{case_id}/vist: {query: "dokument={document_id}"}

- rule: A firm reads the pages of its own case
  of: contractor
  in: [firm]
  404: [foreign]
  403: [key]
  routes:
    GET /saker/{case_id}:
    GET /saker/{case_id}/del:
    GET /saker/{case_id}/kvittering:
    POST /saker/{case_id}/fjern-fil/{document_id}: {form: {}}
    GET /saker/{case_id}/versjoner:
    GET /saker/{case_id}/utkastversjoner: {with: {case_id: draft}}
    GET /api/v1/cases/{case_id}/form/versions: {with: {case_id: draft}}
    POST /api/v1/cases/{case_id}/form/comparison: {body: {version: 1, values: {}}, with: {case_id: draft}}
    GET /saker/{case_id}/skjema/{key}: {with: {case_id: draft}}
    GET /saker/{case_id}/oppsummering: {with: {case_id: draft}}
    GET /saker/{case_id}/rask: {with: {case_id: draft}}

- rule: Staff read the pages of their own utility's case
  of: operator
  in: [readers]
  404: [blind, neighbour]
  routes:
    GET /saker/{case_id}:
    GET /saker/{case_id}/versjoner:
    GET /saker/{case_id}/del:
    GET /api/v1/operator/cases/{case_id}/archive:
    GET /saker/{case_id}/dokumenter/{document_id}: {with: {document_id: letter_id}}
    GET /api/v1/cases/{case_id}/same-property:
    POST /api/v1/cases/{case_id}/presence: {body: {}}
    POST /saker/{case_id}/tilstede: {form: {}}
    POST /saker/{case_id}/fjern-fil/{document_id}: {form: {}}

- rule: Caseworkers, approvers and archivists shield documents and lift shieldings
  of: operator
  in: [caseworker, approver, archivist]
  404: [neighbour]
  else: 403
  routes:
    POST /api/v1/operator/documents/{document_id}/shield:
      body: {basis: PERSONLIGE_FORHOLD, reason: Grenseprøve}
      with: {document_id: letter_id}
    POST /api/v1/operator/documents/{document_id}/lift: {body: {reason: Grenseprøve}, with: {document_id: letter_id}}
    POST /saker/{case_id}/dokumenter/{document_id}/skjerm:
      form: {basis: PERSONLIGE_FORHOLD, reason: Grenseprøve}
      with: {document_id: letter_id}
    POST /api/v1/operator/documents/{document_id}/redact: {body: {title: Grenseprøve}, with: {document_id: letter_id}}
    POST /api/v1/operator/documents/{document_id}/redact/matches: {body: {}, with: {document_id: letter_id}}
    GET /saker/{case_id}/dokumenter/{document_id}/sladd: {with: {document_id: letter_id}}
    POST /saker/{case_id}/dokumenter/{document_id}/sladd: {form: {title: Grenseprøve}, with: {document_id: letter_id}}
    POST /api/v1/operator/documents/{document_id}/correct: {body: {reason: Grenseprøve}, with: {document_id: letter_id}}
    POST /saker/{case_id}/dokumenter/{document_id}/rett: {form: {}, with: {document_id: letter_id}}
    POST /saker/{case_id}/dokumenter/{document_id}/sladdet: {form: {}, with: {document_id: letter_id}}
    POST /saker/{case_id}/dokumenter/{document_id}/vis: {form: {reason: Grenseprøve}, with: {document_id: letter_id}}

- rule: Case handlers and archivists add and follow up the utility's documents
  of: operator
  in: [caseworker, approver, zone_operator, archivist]
  404: [neighbour]
  else: 403
  routes:
    GET /saker/{case_id}/dokumenter/nytt:
    POST /saker/{case_id}/dokumenter/nytt: {form: {}}
    POST /api/v1/operator/documents/{document_id}/follow-up: {with: {document_id: letter_id}}
    POST /saker/{case_id}/dokumenter/{document_id}/fulgt-opp: {form: {}, with: {document_id: letter_id}}

- rule: Access requests are listed for those who handle or audit them
  of: operator
  in: [caseworker, approver, archivist, auditor, neighbour]
  else: 403
  routes:
    GET /api/v1/operator/access-requests:
    GET /innsyn:

- rule: Archivists, caseworkers and approvers register access requests
  of: operator
  in: [caseworker, approver, archivist, neighbour]
  else: 403
  routes:
    POST /api/v1/operator/access-requests: {body: {subject: Grenseprøve}}
    GET /api/v1/operator/requestable-documents: {query: "case_number=none"}
    GET /innsyn/nytt:
    POST /innsyn/nytt: {form: {}}

- rule: An access request is read by those who handle or audit it
  of: operator
  in: [caseworker, approver, archivist, auditor]
  404: [neighbour]
  else: 403
  routes:
    GET /api/v1/operator/access-requests/{request_id}: {with: {request_id: access_request}}
    GET /api/v1/operator/access-requests/{request_id}/letter.pdf: {with: {request_id: access_request}}
    GET /api/v1/operator/access-requests/{request_id}/answer.zip: {with: {request_id: access_request}}
    GET /innsyn/{request_id}: {with: {request_id: access_request}}

- rule: Archivists, caseworkers and approvers answer access requests
  of: operator
  in: [caseworker, approver, archivist]
  404: [neighbour]
  else: 403
  routes:
    PUT /api/v1/operator/access-requests/{request_id}: {body: {subject: Grenseprøve}, with: {request_id: access_request}}
    POST /api/v1/operator/access-requests/{request_id}/documents: {body: {document_ids: ["{letter_id}"]}, with: {request_id: access_request}}
    POST /api/v1/operator/access-requests/{request_id}/decisions: {body: {}, with: {request_id: access_request}}
    POST /api/v1/operator/access-requests/{request_id}/answer: {body: {}, with: {request_id: access_request}}
    POST /innsyn/{request_id}: {form: {}, with: {request_id: access_request}}
    GET /innsyn/{request_id}/dokumenter: {with: {request_id: access_request}}
    POST /innsyn/{request_id}/dokumenter: {form: {}, with: {request_id: access_request}}
    GET /innsyn/{request_id}/endre: {with: {request_id: access_request}}
    POST /innsyn/{request_id}/endre: {form: {}, with: {request_id: access_request}}
    GET /innsyn/{request_id}/svar: {with: {request_id: access_request}}
    POST /innsyn/{request_id}/svar: {form: {}, with: {request_id: access_request}}

- rule: Only its firm reads a draft
  of: contractor
  in: [firm, key]
  404: [foreign]
  routes:
    GET /api/v1/cases/{case_id}/check: {with: {case_id: draft}}

- rule: A firm's writers and API keys create cases
  of: contractor
  in: [firm_admin, applicant, foreign, key]
  403: [field_worker, reader]
  routes:
    POST /api/v1/cases: {body: {type: RORM}}

- rule: A firm's writers create cases on pages
  of: contractor
  in: [firm_admin, applicant, foreign]
  403: [field_worker, reader, key]
  routes:
    POST /saker/ny: {form: {type: RORM}}
    GET /saker/ny/{code}/rask: {with: {code: case_type}}
    POST /saker/ny/{code}/rask: {with: {code: case_type}, form: {go: wizard}}

- rule: A firm's writers edit its draft
  of: contractor
  in: [firm_admin, applicant, key]
  403: [field_worker, reader]
  404: [foreign]
  routes:
    POST /api/v1/cases/{case_id}/form/files: {body: {field: none, document_id: none}, with: {case_id: draft}}
    PATCH /api/v1/cases/{case_id}/form: {body: {version: 1, values: {}}, with: {case_id: draft}}
    POST /api/v1/cases/{case_id}/form/renew: {with: {case_id: draft}}
    DELETE /api/v1/cases/{case_id}/form: {last: true, with: {case_id: draft}}
    POST /api/v1/cases/{case_id}/actions/submit: {with: {case_id: draft}}

- rule: A firm's writers edit its draft on pages
  of: contractor
  in: [firm_admin, applicant]
  403: [field_worker, reader, key]
  404: [foreign]
  routes:
    POST /saker/{case_id}/skjema/{key}: {with: {case_id: draft}, form: {go: save}}
    POST /saker/{case_id}/rask: {with: {case_id: draft}, form: {go: wizard}}
    POST /saker/{case_id}/send-inn: {with: {case_id: draft}, form: {}}
    POST /saker/{case_id}/utkastversjoner: {with: {case_id: draft}, form: {version: 1, to: 1}}
    POST /saker/{case_id}/ny-utgave: {with: {case_id: draft}, form: {}}
    POST /saker/{case_id}/slett-utkast: {last: true, with: {case_id: draft}, form: {}}
    POST /saker/{case_id}/ettersend: {form: {}}
    POST /saker/{case_id}/ny-tegning: {form: {drawing: drawing}}
    POST /api/v1/cases/{case_id}/form/restore: {body: {version: 1, to: 1}, with: {case_id: draft}}
    POST /saker/{case_id}/trekk: {last: true, form: {reason: Nei}}

- rule: The applicant's writers manage the parties of a case
  of: contractor
  in: [firm_admin, applicant, key]
  403: [field_worker, reader]
  404: [foreign]
  routes:
    POST /api/v1/cases/{case_id}/parties: {body: {orgnr: "{other_orgnr}", role: UTF}}
    POST /api/v1/cases/{case_id}/contact:
    PUT /api/v1/cases/{case_id}/own-reference: {body: {own_reference: P-1}}
    POST /api/v1/cases/{case_id}/owner-signature: {body: {document_id: none}}

- rule: API keys cannot use the pages for parties
  of: contractor
  in: [firm_admin, applicant]
  403: [field_worker, reader, key]
  404: [foreign]
  routes:
    POST /saker/{case_id}/foretak: {form: {orgnr: "{other_orgnr}", role: UTF}}
    POST /saker/{case_id}/referanse: {form: {seen: stale, own_reference: P-1}}
    POST /saker/{case_id}/eier: {form: {email: eier@grense.example}}
    POST /saker/{case_id}/fullmakt: {form: {}}
    POST /saker/{case_id}/maler: {form: {}}
    POST /saker/{case_id}/kontakt: {form: {}}
    POST /saker/{case_id}/mer-tid: {form: {until: "2020-01-15", reason: Ferie}}

- rule: Another firm's party record is not found
  of: contractor
  404: [firm, foreign, key]
  routes:
    POST /api/v1/parties/{party_id}/end:
    POST /api/v1/firm-requests/{firm_request_id}/withdraw:
    POST /api/v1/takeover-requests/{firm_request_id}/answer: {body: {consent: true}}
    POST /api/v1/case-invitations/{party_id}/{answer}: {with: {answer: accept}}

- rule: Another firm's party record is not found on pages
  of: contractor
  404: [firm, foreign]
  403: [key]
  routes:
    POST /foresporsler/{firm_request_id}/svar: {form: {go: consent}}
    POST /foresporsler/{firm_request_id}/trekk: {form: {}}
    POST /saker/invitasjoner/{party_id}: {form: {answer: accept}}
    POST /saker/{case_id}/foretak/{party_id}/avslutt: {form: {}}

- rule: A firm's writers act on its case, and caseworkers and approvers register what it sends
  of: both
  in: [firm_admin, applicant, key, caseworker, approver]
  404: [foreign, neighbour]
  else: 403
  routes:
    POST /api/v1/cases/{case_id}/actions/supplement:
      body: {answers: [{item_id: none, text: Svar, document_ids: []}]}
    POST /api/v1/cases/{case_id}/actions/withdraw: {last: true}
    POST /api/v1/cases/{case_id}/time-requests: {body: {until: "2020-01-15", reason: Ferie}}

- rule: An unavailable action is refused for the firm, and staff must give the day of receipt
  of: both
  in: [caseworker, approver]
  409: [firm, key]
  404: [foreign, neighbour]
  else: 403
  routes:
    POST /api/v1/cases/{case_id}/actions/appeal: {body: {text: Vi er ikke enige i dette.}}
    POST /api/v1/cases/{case_id}/actions/withdraw_appeal:
    POST /api/v1/cases/{case_id}/actions/report_start:
    POST /api/v1/cases/{case_id}/actions/answer_duty: {body: {duty_id: none, text: Gjort}}
    POST /api/v1/cases/{case_id}/actions/deliver_completion:
    POST /api/v1/cases/{case_id}/actions/deliver_final_documentation:
    POST /api/v1/cases/{case_id}/checklist/{item}: {body: {text: Se bildene}}

- rule: An unavailable action is also refused on pages
  of: contractor
  in: [firm]
  404: [foreign]
  403: [key]
  routes:
    POST /saker/{case_id}/svar: {form: {}}
    POST /saker/{case_id}/klage: {form: {text: Vi er ikke enige i dette.}}
    POST /saker/{case_id}/trekk-klage: {form: {}}
    POST /saker/{case_id}/oppstart: {form: {started_on: "2026-01-15"}}

- rule: Caseworkers take cases
  of: operator
  in: [caseworker]
  404: [blind, neighbour]
  else: 403
  routes:
    POST /api/v1/cases/{case_id}/actions/assign:
    POST /saker/{case_id}/{move}: {with: {move: ta}, form: {}}

- rule: Caseworkers and approvers act on several cases at once
  of: operator
  in: [caseworker, approver, neighbour]
  else: 403
  routes:
    POST /: {form: {}}
    POST /api/v1/cases/bulk-actions: {body: {action: accept, cases: [{case_id: none, seen: "2026-01-15T10:00:00Z"}]}}

- rule: Caseworkers hand several cases over to a colleague
  of: operator
  in: [caseworker, neighbour]
  else: 403
  routes:
    GET /fordel:
    POST /fordel: {form: {}}
    POST /api/v1/cases/hand-over: {body: {case_ids: [none], person_id: none}}

- rule: An unavailable action is refused for all staff
  of: operator
  409: [readers]
  404: [blind, neighbour]
  routes:
    POST /api/v1/cases/{case_id}/actions/request_information:
      body: {missing: [{code: clarify, text: "Hvor dypt?"}], due_on: "$FUTURE_YEAR-01-15"}
    POST /api/v1/cases/{case_id}/actions/prepare: {body: {}}
    POST /api/v1/cases/{case_id}/actions/prepare_from_checklist: {body: {point_ids: [item-sketch]}}
    POST /api/v1/cases/{case_id}/actions/send:
    POST /api/v1/cases/{case_id}/actions/add_to_letter: {body: {missing: [{text: "Hvor dypt?"}]}}
    POST /api/v1/cases/{case_id}/actions/waive_items: {body: {item_ids: ["1"], reason: Ikke nødvendig}}
    POST /api/v1/cases/{case_id}/actions/set_answer_date: {body: {due_on: "$FUTURE_YEAR-01-15"}}
    POST /api/v1/cases/{case_id}/actions/accept_supplement:
    POST /api/v1/cases/{case_id}/actions/propose_decision: {body: {outcome: approved, text: Ja takk til alt dette.}}
    POST /api/v1/cases/{case_id}/actions/take_back_proposal:
    POST /api/v1/cases/{case_id}/actions/decide: {body: {outcome: approved, text: Ja takk til alt dette.}}
    POST /api/v1/cases/{case_id}/actions/answer_statement: {body: {text: Svar på det dere spurte om.}}
    POST /api/v1/cases/{case_id}/actions/prepare_appeal: {body: {letter: Til dere, reason: Vi endrer ikke vedtaket.}}
    POST /api/v1/cases/{case_id}/actions/close: {with: {case_id: application}}
    POST /api/v1/cases/{case_id}/actions/accept_notice: {with: {case_id: application}}
    POST /api/v1/cases/{case_id}/actions/return_documentation:
      body: {returned: [{item: trench_photos, reason: Vis tilknytningen}]}
    POST /api/v1/cases/{case_id}/actions/announce_reversal: {body: {reason: Feil i vedtaket, respond_by: "$FUTURE_YEAR-01-15"}}
    POST /api/v1/cases/{case_id}/actions/reverse_decision: {body: {reason: Feil i vedtaket, ground: invalid}}
    POST /api/v1/cases/{case_id}/actions/*: {body: {reason: Nye opplysninger}}
    POST /api/v1/cases/{case_id}/previews/request_information: {body: {missing: [{text: "Hvor dypt?"}]}}
    POST /api/v1/cases/{case_id}/previews/add_to_letter: {body: {missing: [{text: "Hvor dypt?"}]}}
    POST /api/v1/cases/{case_id}/previews/propose_decision: {body: {outcome: approved, text: Ja takk til alt dette.}}
    POST /api/v1/cases/{case_id}/previews/decide: {body: {outcome: approved, text: Ja takk til alt dette.}}
    POST /api/v1/cases/{case_id}/previews/answer_statement: {body: {text: Svar på det dere spurte om.}}
    POST /api/v1/cases/{case_id}/previews/prepare_appeal: {body: {letter: Til dere, reason: Vi endrer ikke vedtaket.}}
    POST /api/v1/cases/{case_id}/previews/correct_decision: {body: {text: Det samme en gang til., reason: Skrivefeil}}
    POST /api/v1/cases/{case_id}/previews/close_unanswered: {body: {reason: Nye opplysninger}}
    POST /saker/{case_id}/forhandsvis/{move}: {with: {move: mangelbrev}, form: {missing.0.text: "Hvor dypt?"}}

- rule: Caseworkers and approvers extend a case
  of: operator
  in: [caseworker, approver]
  404: [blind, neighbour]
  else: 403
  routes:
    POST /api/v1/cases/{case_id}/actions/extend: {body: {reason: Vi venter på måling., until: "$FUTURE_YEAR-01-15"}}

- rule: Caseworkers and approvers transfer a case to another firm
  of: operator
  in: [caseworker, approver]
  404: [neighbour]
  else: 403
  routes:
    POST /api/v1/cases/{case_id}/transfer: {body: {orgnr: "{other_orgnr}", reason: Avtalt}}
    POST /saker/{case_id}/bytt-foretak: {form: {orgnr: "{other_orgnr}", reason: Avtalt}}
    GET /api/v1/cases/{case_id}/firm-people:
    PUT /api/v1/cases/{case_id}/contact: {body: {person_id: none}}
    GET /saker/{case_id}/rett-foretak:
    POST /saker/{case_id}/rett-foretak: {form: {person_id: none}}

- rule: Caseworkers and approvers correct a party; an unknown one is not found
  of: operator
  404: [caseworker, approver, neighbour]
  else: 403
  routes:
    PATCH /api/v1/parties/{party_id}: {body: {role: PRO, right: read}}

- rule: Caseworkers, approvers and zone operators route a case to another zone
  of: operator
  in: [caseworker, approver, zone_operator]
  404: [neighbour]
  else: 403
  routes:
    POST /api/v1/cases/{case_id}/zone: {body: {zone: fordeling}}
    POST /saker/{case_id}/sone: {form: {zone: fordeling}}

- rule: Caseworkers reassign or release a case
  of: operator
  in: [caseworker]
  404: [neighbour]
  else: 403
  routes:
    POST /saker/{case_id}/fordel: {form: {person_id: none}}

- rule: Only the firm and staff who can reply leave read receipts
  of: both
  in: [firm, key, caseworker, approver, zone_operator]
  403: [duty_officer, archivist, administrator, auditor]
  404: [foreign, blind, neighbour]
  routes:
    POST /api/v1/cases/{case_id}/messages/read: {body: {up_to: 1}}

- rule: Firm and caseworkers write to each other
  of: both
  in: [firm_admin, applicant, field_worker, key, caseworker, approver, zone_operator]
  403: [reader, duty_officer, archivist, administrator, auditor]
  404: [foreign, blind, neighbour]
  routes:
    POST /api/v1/cases/{case_id}/messages: {body: {text: Hei}}

- rule: Firm and caseworkers write to each other, on the firm's page
  of: contractor
  in: [firm_admin, applicant, field_worker]
  403: [reader, key]
  404: [foreign]
  routes:
    POST /saker/{case_id}/melding: {form: {message_text: Hei}}

- rule: Firm and caseworkers write to each other, on the utility's page
  of: operator
  in: [caseworker, approver, zone_operator]
  404: [blind, neighbour]
  else: 403
  routes:
    POST /api/v1/cases/{case_id}/actions/settle_question:
    POST /saker/{case_id}/notat: {form: {note_text: Hei}}
    POST /saker/{case_id}/melding: {form: {message_text: Hei}}

- rule: Staff who write notes can list the colleagues to mention
  of: operator
  in: [caseworker, approver, zone_operator, neighbour]
  else: 403
  routes:
    GET /api/v1/operator/colleagues:

- rule: Only users who work on a case upload files
  of: both
  in: [firm_admin, applicant, field_worker, key]
  403: [reader]
  404: [foreign, staff, neighbour]
  routes:
    POST /api/v1/cases/{case_id}/uploads: {body: {filename: a.pdf, size: 10, kind: ANNET}, with: {case_id: draft}}

- rule: Only its firm reads or completes an upload
  of: both
  in: [firm, key]
  404: [foreign, staff, neighbour]
  routes:
    GET /api/v1/uploads/{upload_id}:
    POST /api/v1/uploads/{upload_id}/complete:

- rule: A firm's administrator manages the firm
  of: contractor
  in: [firm_admin, foreign]
  else: 403
  routes:
    GET /api/v1/firm/api-keys:
    PATCH /api/v1/firm: {body: {municipality: Fjordby}}
    POST /api/v1/firm/qualifications: {body: {type: lokal_godkjenning, number: A-1, issued_on: "2020-01-01"}}
    POST /api/v1/firm/uploads: {body: {filename: a.pdf, size: 10}}
    POST /api/v1/firm/utilities/{utility_id}: {with: {utility_id: away}}
    POST /foretaket: {form: {go: confirm}}
    POST /foretaket/kompetanse: {form: {type: lokal_godkjenning, number: A-2, issued_on: "2020-01-01"}}
    POST /foretaket/verk: {form: {utility: "{away}"}}
    POST /api/v1/firm/api-keys: {body: {name: Grense, scopes: ["cases:read"]}}
    GET /api/v1/firm/users:
    GET /api/v1/firm/invitations:
    POST /api/v1/firm/invitations: {body: {email: en.til@grense.example, roles: [reader]}}
    GET /foretak/api-nokler:
    POST /foretak/api-nokler: {form: {name: Grense, scopes: "cases:read"}}
    GET /brukere:
    POST /brukere/inviter: {form: {email: fire.til@grense.example, roles: reader}}

- rule: An unknown item is not found by a firm's administrator
  of: contractor
  404: [firm_admin, foreign]
  else: 403
  routes:
    DELETE /api/v1/firm/qualifications/{qualification_id}:

- rule: A firm's administrator manages only that firm's items
  of: contractor
  in: [firm_admin]
  404: [foreign]
  else: 403
  routes:
    POST /api/v1/firm/users/{person_id}/roles: {body: {roles: [reader]}}
    POST /api/v1/firm/users/{person_id}/lock:
    POST /api/v1/firm/users/{person_id}/unlock:
    POST /api/v1/firm/users/{person_id}/end-remembered-sessions:
    POST /api/v1/firm/users/{person_id}/lost-phone: {body: {checked: Ringte firmaets eget nummer}}
    DELETE /api/v1/firm/users/{person_id}: {last: true}
    POST /api/v1/firm/invitations/{invitation_id}/resend:
    POST /api/v1/firm/invitations/{invitation_id}/withdraw: {last: true}
    DELETE /api/v1/firm/api-keys/{key_id}: {last: true}
    POST /foretak/api-nokler/{key_id}/fjern: {last: true, form: {}, with: {key_id: spare_key_2}}
    POST /brukere/invitasjoner/{invitation_id}/{what}: {with: {what: send}, form: {}}
    GET /brukere/{person_id}:
    GET /brukere/{person_id}/fjern:
    POST /brukere/{person_id}/fjern: {form: {successor_id: ingen}}
    POST /brukere/{person_id}/{what}: {with: {what: roller}, form: {seen: "", roles: reader}}

- rule: Every user may leave their firm
  of: contractor
  in: [firm, foreign]
  403: [key]
  routes:
    POST /api/v1/firm/leave: {last: self}
    POST /min-side/forlat-foretak: {last: self, form: {}}

- rule: Only its owner deletes an account
  of: both
  in: [firm, foreign, staff, neighbour]
  403: [key]
  routes:
    DELETE /api/v1/me: {last: self}

- rule: All staff read the utility's general pages and settings
  of: operator
  in: [staff, neighbour]
  routes:
    GET /api/v1/operator/water-left-off:
    GET /:
    GET /start:
    GET /i-dag:
    GET /sok:
    GET /api/v1/operator/menu-counts:
    GET /neste:
    POST /kolonner: {form: {columns: type}}
    GET /api/v1/operator/queue/counts:
    GET /api/v1/operator/queue/options:
    PUT /api/v1/operator/queue/columns: {body: {columns: [type, place, firm, status, due, caseworker]}}
    GET /nyheter:
    GET /nedetid:
    GET /api/v1/operator/freeze-windows:
    GET /api/v1/operator/rules:
    GET /administrasjon:
    GET /oppsett:
    GET /soner:
    GET /regler:
    GET /api/v1/operator/case-rules:
    GET /enheter:
    GET /api/v1/operator/units:
    GET /api/v1/operator/zones:
    GET /api/v1/operator/caseworkers:
    GET /api/v1/operator/contacts:
    GET /api/v1/operator/inactivity:
    GET /api/v1/operator/remembered-devices:
    GET /kontaktpunkter:
    GET /api/v1/operator/legal-bases:
    GET /meldinger:
    GET /meldinger/{key}: {with: {key: message}}
    GET /api/v1/operator/messages:
    GET /api/v1/operator/messages/{key}: {with: {key: message}}
    GET /api/v1/cases/{case_id}/failed-deliveries:

- rule: Archivists, administrators and auditors see the hand-over to the archive
  of: operator
  in: [archivist, administrator, auditor, neighbour]
  else: 403
  routes:
    GET /arkiv:
    GET /api/v1/operator/archive/settings:
    GET /api/v1/operator/archive/entries:

- rule: Archivists and administrators configure the hand-over to the archive
  of: operator
  in: [archivist, administrator, neighbour]
  else: 403
  routes:
    GET /arkiv/oppsett:
    POST /arkiv/oppsett: {form: {recipient: none}}
    POST /arkiv/send: {form: {}}
    PUT /api/v1/operator/archive/settings: {body: {recipient: none}}
    POST /api/v1/operator/archive/resend:

- rule: Archivists and administrators resolve their own utility's hand-overs
  of: operator
  in: [archivist, administrator]
  404: [neighbour]
  else: 403
  routes:
    GET /arkiv/poster/{document_id}: {with: {document_id: letter_id}}
    POST /arkiv/poster/{document_id}: {form: {}, with: {document_id: letter_id}}
    POST /arkiv/poster/{document_id}/send: {form: {}, with: {document_id: letter_id}}
    POST /api/v1/operator/archive/entries/{document_id}/resend: {with: {document_id: letter_id}}
    POST /api/v1/operator/archive/entries/{document_id}/confirm: {body: {}, with: {document_id: letter_id}}

- rule: Staff who read cases see case lists and counts
  of: operator
  in: [readers, neighbour]
  403: [blind]
  routes:
    GET /statistikk:
    GET /ubesvarte:
    GET /mer-tid:
    GET /api/v1/operator/time-requests:
    GET /uttalelser:
    GET /api/v1/operator/opinions:
    GET /journal:
    GET /api/v1/operator/journal:
    GET /api/v1/operator/journal.csv:
    GET /api/v1/operator/statistics:
    GET /rapporter:
    GET /api/v1/operator/reports/handling-times:
    GET /api/v1/operator/reports/handling-times.csv:
    GET /api/v1/operator/unanswered:
    GET /standardtekster:
    GET /api/v1/operator/standard-texts:
    GET /api/v1/operator/standard-texts/{text_id}:
    POST /ubesvarte: {form: {}}

- rule: Administrators reword their own utility's letters and messages
  of: operator
  in: [administrator, neighbour]
  else: 403
  routes:
    GET /ordlyd:
    GET /ordlyd/{family}/{key}/{language}: {with: {key: message}}
    POST /ordlyd/{family}/{key}/{language}: {form: {}, with: {key: message}}
    POST /ordlyd/{family}/{key}/{language}/forhandsvis: {form: {}, with: {key: message}}
    POST /ordlyd/{family}/{key}/{language}/gjenopprett: {form: {}, with: {key: message}}
    GET /api/v1/operator/wording/letters:
    GET /api/v1/operator/wording/{family}/{key}/{language}: {with: {key: message}}
    PUT /api/v1/operator/wording/{family}/{key}/{language}: {body: {texts: {}}, with: {key: message}}
    POST /api/v1/operator/wording/{family}/{key}/{language}/preview: {body: {texts: {}}, with: {key: message}}
    POST /api/v1/operator/wording/{family}/{key}/{language}/restore: {body: {number: 0}, with: {key: message}}

- rule: Administrators and auditors read their own utility's prices and invoice basis
  of: operator
  in: [administrator, auditor, neighbour]
  else: 403
  routes:
    GET /priser:
    GET /fakturagrunnlag:
    GET /api/v1/operator/prices:
    GET /api/v1/operator/invoice-basis:
    GET /api/v1/operator/invoice-basis.csv:

- rule: Staff who read cases see the map layers
  of: operator
  in: [readers, neighbour]
  else: 403
  routes:
    GET /kartlag:
    GET /api/v1/operator/map-layers:
    GET /api/v1/operator/map-features: {query: "bbox=5.32,60.39,5.33,60.40"}
    GET /api/v1/operator/map-layers/{layer_id}/picture: {with: {layer_id: event_id}}

- rule: Administrators add and replace map layers
  of: operator
  in: [administrator, neighbour]
  else: 403
  routes:
    GET /kartlag/fil:
    GET /kartlag/wms:
    POST /kartlag/fil: {form: {}}
    POST /kartlag/wms: {form: {}}
    POST /api/v1/operator/map-layers/file: {body: {}}
    POST /api/v1/operator/map-layers/wms: {body: {}}

- rule: Administrators remove map layers; an unknown one is not found
  of: operator
  404: [administrator, neighbour]
  else: 403
  routes:
    POST /kartlag/{layer_id}/fjern: {form: {}, with: {layer_id: event_id}}
    DELETE /api/v1/operator/map-layers/{layer_id}: {with: {layer_id: event_id}}

- rule: A firm gets no pipes around another firm's case, or around its own draft
  of: contractor
  403: [firm, key]
  404: [foreign]
  routes:
    GET /api/v1/cases/{case_id}/pipes: {with: {case_id: draft}}
    GET /api/v1/cases/{case_id}/pipes/{layer_id}/{number}: {with: {case_id: draft, layer_id: event_id, number: first_picture}}

- rule: Administrators add prices and waive charges
  of: operator
  in: [administrator, neighbour]
  else: 403
  routes:
    POST /priser: {form: {}}
    POST /api/v1/operator/prices: {body: {}}
    POST /fakturagrunnlag/{line_id}/frafall: {form: {}, with: {line_id: event_id}}
    POST /api/v1/operator/invoice-basis/{line_id}/waive: {body: {}, with: {line_id: event_id}}
    POST /fakturagrunnlag/{line_id}/rett: {form: {}, with: {line_id: event_id}}
    POST /api/v1/operator/invoice-basis/{line_id}/correct: {body: {}, with: {line_id: event_id}}

- rule: Administrators remove planned prices; an unknown one is not found
  of: operator
  404: [administrator, neighbour]
  else: 403
  routes:
    POST /priser/{price_id}/fjern: {form: {}, with: {price_id: event_id}}
    DELETE /api/v1/operator/prices/{price_id}: {with: {price_id: event_id}}

- rule: Archivists and administrators publish the journal and propose retention rules
  of: operator
  in: [archivist, administrator, neighbour]
  else: 403
  routes:
    GET /journal/offentlig:
    POST /journal/offentlig: {form: {}}
    GET /api/v1/operator/public-journal:
    PUT /api/v1/operator/public-journal: {body: {delay_days: -1}}
    POST /kassasjon: {form: {}}
    POST /api/v1/operator/retention-rules: {body: {years: 0}}

- rule: Archivists and administrators approve and end their own utility's retention rules
  of: operator
  in: [archivist, administrator]
  404: [neighbour]
  else: 403
  routes:
    POST /kassasjon/{rule_id}/godkjenn: {form: {}, with: {rule_id: retention_id}}
    POST /api/v1/operator/retention-rules/{rule_id}/approve: {with: {rule_id: retention_id}}
    POST /kassasjon/{rule_id}/avslutt: {form: {}, last: true, with: {rule_id: retention_id}}
    DELETE /api/v1/operator/retention-rules/{rule_id}: {last: true, with: {rule_id: retention_id_2}}

- rule: Auditors too read the retention rules and the log of disposals
  of: operator
  in: [archivist, administrator, auditor, neighbour]
  else: 403
  routes:
    GET /kassasjon:
    GET /api/v1/operator/retention-rules:
    GET /api/v1/operator/disposals:

- rule: Administrators, archivists, caseworkers and the duty centre read the report of a restore
  of: operator
  in: [administrator, archivist, caseworker, duty_officer, neighbour]
  else: 403
  routes:
    GET /gjenoppretting:
    GET /api/v1/operator/restores:

- rule: The archive's review of a restore is finished by an archivist or an administrator
  of: operator
  in: [administrator, archivist, neighbour]
  else: 403
  routes:
    POST /gjenoppretting/{restore_id}: {form: {role: archivist}}
    POST /api/v1/operator/restores/{restore_id}/review: {body: {role: archivist}}

- rule: Unanswered cases are closed by an approver
  of: operator
  in: [approver, neighbour]
  else: 403
  routes:
    POST /api/v1/cases/close-unanswered: {body: {case_ids: [none], reason: Ikke svart}}

- rule: Staff who can read a case can read its standard texts
  of: operator
  in: [readers]
  404: [blind, neighbour]
  routes:
    GET /api/v1/cases/{case_id}/standard-texts:

- rule: Approvers and administrators maintain their own utility's standard texts
  of: operator
  in: [approver, administrator, neighbour]
  else: 403
  routes:
    GET /standardtekster/ny/{kind}: {with: {kind: text_kind}}
    POST /standardtekster/ny/{kind}: {with: {kind: text_kind}, form: {}}
    GET /standardtekster/{text_id}:
    POST /standardtekster/{text_id}: {form: {}}
    POST /standardtekster/{text_id}/bruk: {form: {go: restore}}
    POST /api/v1/operator/standard-texts: {body: {kind: reason, title: {nb: Egen}, text: {nb: ""}}}
    PUT /api/v1/operator/standard-texts/{text_id}: {body: {title: {nb: Egen}, text: {nb: ""}}}
    POST /api/v1/operator/standard-texts/{text_id}/retire:
    POST /api/v1/operator/standard-texts/{text_id}/restore:

- rule: Staff read the versions of their own utility's rules
  of: operator
  in: [staff]
  404: [neighbour]
  routes:
    GET /regler/{rule_id}:
    GET /api/v1/operator/case-rules/{rule_id}/versions:

- rule: Administrators add rules and units
  of: operator
  in: [administrator, neighbour]
  else: 403
  routes:
    GET /regler/ny:
    POST /regler/ny: {form: {}}
    POST /api/v1/operator/case-rules: {body: {kind: routing, name: No target}}
    POST /enheter: {form: {}}
    POST /api/v1/operator/units: {body: {name: No members}}

- rule: Administrators change their own utility's rules and units
  of: operator
  in: [administrator]
  404: [neighbour]
  else: 403
  routes:
    POST /regler/{rule_id}: {form: {seen: "", name: No target}}
    POST /regler/{rule_id}/bryter: {form: {seen: "", enabled: "no"}}
    POST /regler/{rule_id}/flytt: {form: {position: "1"}}
    PUT /api/v1/operator/case-rules/{rule_id}: {body: {name: No target}}
    PUT /api/v1/operator/case-rules/{rule_id}/enabled: {body: {enabled: false}}
    PUT /api/v1/operator/case-rules/{rule_id}/position: {body: {position: 1}}
    DELETE /api/v1/operator/case-rules/{rule_id}: {last: true}
    GET /enheter/{unit_id}:
    POST /enheter/{unit_id}: {form: {seen: "", name: Drift, member_ids: none}}
    PUT /api/v1/operator/units/{unit_id}: {body: {name: Drift, member_ids: [none]}}
    DELETE /api/v1/operator/units/{unit_id}: {last: true}

- rule: An unknown rule or unit cannot be deleted
  of: operator
  404: [administrator, neighbour]
  else: 403
  routes:
    POST /regler/{rule_id}/slett: {with: {rule_id: event_id}, form: {seen: ""}}
    POST /enheter/{unit_id}/slett: {with: {unit_id: event_id}, form: {}}

- rule: Caseworkers and approvers ask for opinions
  of: operator
  in: [caseworker, approver]
  404: [neighbour]
  else: 403
  routes:
    GET /saker/{case_id}/uttalelser:
    POST /saker/{case_id}/uttalelser: {form: {}}
    POST /api/v1/cases/{case_id}/opinions: {body: {unit_id: none, question: Kapasitet, due_on: "$FUTURE_YEAR-01-15"}}

- rule: An unknown request for an opinion cannot be withdrawn
  of: operator
  404: [caseworker, approver, neighbour]
  else: 403
  routes:
    POST /saker/{case_id}/uttalelser/{opinion_id}/trekk: {form: {}}
    POST /api/v1/cases/{case_id}/opinions/{opinion_id}/withdraw:

- rule: An unknown request for more time cannot be answered
  of: operator
  404: [caseworker, approver, neighbour]
  else: 403
  routes:
    POST /mer-tid/{firm_request_id}: {form: {go: grant}}
    POST /api/v1/operator/time-requests/{firm_request_id}/answer: {body: {grant: true}}

- rule: Every firm's writers reach the takeover request, whose incomplete body is refused before any case is looked up
  of: contractor
  in: [firm_admin, applicant, foreign, key]
  403: [field_worker, reader]
  routes:
    POST /api/v1/takeover-requests: {body: {}}

- rule: API keys cannot use the takeover form
  of: contractor
  in: [firm, foreign]
  403: [key]
  routes:
    POST /foresporsler/overta: {form: {}}

- rule: The completion letter is ordered by those who document the work
  of: contractor
  in: [firm_admin, applicant, field_worker, key]
  403: [reader]
  404: [foreign]
  routes:
    POST /api/v1/cases/{case_id}/completion-letter:

- rule: API keys cannot use the page that orders it
  of: contractor
  in: [firm_admin, applicant, field_worker]
  403: [reader, key]
  404: [foreign]
  routes:
    POST /saker/{case_id}/ferdigbrev: {form: {}}

- rule: An unknown request for an opinion cannot be answered
  of: operator
  404: [staff, neighbour]
  routes:
    POST /saker/{case_id}/uttalelser/{opinion_id}/svar: {form: {answer: Greit}}
    POST /api/v1/cases/{case_id}/opinions/{opinion_id}/answer: {body: {answer: Greit}}

- rule: Approvers and administrators record absences
  of: operator
  in: [approver, administrator, neighbour]
  else: 403
  routes:
    GET /fravar:
    POST /fravar: {form: {}}
    POST /fravar/{person_id}/avslutt: {form: {}}
    GET /api/v1/operator/absences:
    POST /api/v1/operator/absences:
      body: {person_id: none, stand_in_id: none, starts_on: "$FUTURE_YEAR-01-15", ends_on: "$FUTURE_YEAR-01-16"}
    DELETE /api/v1/operator/absences/{person_id}:

- rule: Registrars, administrators and auditors list firms
  of: operator
  in: [firm_registrar, administrator, auditor, neighbour]
  else: 403
  routes:
    GET /foretak:
    GET /brukere:
    GET /api/v1/operator/firms:
    GET /api/v1/operator/users:
    GET /api/v1/operator/qualifications:
    GET /kompetanse:
    GET /api/v1/operator/firms/{firm_id}/letters:

- rule: Registrars, administrators and auditors read a firm of their utility
  of: operator
  in: [firm_registrar, administrator, auditor]
  404: [neighbour]
  else: 403
  routes:
    GET /foretak/{firm_id}:
    GET /api/v1/operator/firms/{firm_id}:
    GET /brukere/{firm_id}/{person_id}:

- rule: An unknown item is not found by a registrar
  of: operator
  404: [firm_registrar, neighbour]
  else: 403
  routes:
    POST /api/v1/operator/qualifications/{qualification_id}/refuse: {body: {reason: Nei}}
    POST /api/v1/operator/qualifications/{qualification_id}/verify:
    POST /kompetanse/{qualification_id}: {form: {go: verify}}

- rule: An unknown freeze exemption is not found
  of: operator
  404: [approver, zone_operator, neighbour]
  else: 403
  routes:
    DELETE /api/v1/operator/exemptions/{exemption_id}:
    POST /nedetid/unntak/{exemption_id}/avslutt: {form: {}}

- rule: Zone operators and approvers exempt a firm from a freeze
  of: operator
  in: [approver, zone_operator]
  404: [neighbour]
  else: 403
  routes:
    POST /api/v1/operator/freeze-windows/{freeze_id}/exemptions: {body: {orgnr: "{own_orgnr}", reason: Haster}}
    POST /nedetid/{freeze_id}/unntak: {form: {orgnr: "{own_orgnr}", exemption_reason: Haster}}

- rule: Registrars import firms
  of: operator
  in: [firm_registrar, neighbour]
  else: 403
  routes:
    POST /api/v1/operator/firms/import: {body: {}}
    GET /foretak/import:
    POST /foretak/import: {form: {}}

- rule: The registrar decides on firms
  of: operator
  in: [firm_registrar]
  404: [neighbour]
  else: 403
  routes:
    POST /api/v1/operator/firms/{firm_id}/approve:
    POST /api/v1/operator/firms/{firm_id}/reject: {body: {reason: Nei}}
    POST /api/v1/operator/firms/{firm_id}/name/approve: {body: {name: Nytt Rør AS}}
    POST /api/v1/operator/firms/{firm_id}/name/refuse: {body: {name: Nytt Rør AS, reason: Nei}}
    POST /api/v1/operator/firms/{firm_id}/professions/approve: {body: {professions: [landmaler]}}
    POST /api/v1/operator/firms/{firm_id}/professions/refuse: {body: {professions: [landmaler], reason: Nei}}
    POST /api/v1/operator/firms/{firm_id}/suspend: {body: {reason: Nei}, last: firm}
    POST /api/v1/operator/firms/{firm_id}/lift:
    PATCH /api/v1/operator/firms/{firm_id}: {body: {name: Nytt Rør AS, orgnr: "{other_orgnr}"}}
    POST /api/v1/operator/firms/{firm_id}/merge: {body: {into: "{other_firm}"}, last: firm}
    POST /foretak/{firm_id}/{move}: {with: {move: approve_page}, form: {}}
    POST /foretak/{firm_id}/forhandsvis/{move}: {with: {move: approve_page}, form: {}}
    POST /api/v1/operator/firms/{firm_id}/letter-preview: {body: {decision: suspended, words: Nei}}

- rule: Registrars and administrators manage firms' users
  of: operator
  in: [firm_registrar, administrator]
  404: [neighbour]
  else: 403
  routes:
    POST /api/v1/operator/users/{person_id}/roles: {body: {roles: [reader], firm_id: "{firm_id}"}}
    POST /api/v1/operator/users/{person_id}/lock: {body: {firm_id: "{firm_id}"}}
    POST /api/v1/operator/users/{person_id}/end-remembered-sessions: {body: {firm_id: "{firm_id}"}}
    POST /api/v1/operator/users/{person_id}/unlock: {body: {firm_id: "{firm_id}"}}
    POST /api/v1/operator/users/{person_id}/remove:
      body: {firm_id: "{firm_id}"}
      with: {person_id: spare_user_2}
      last: true
    POST /api/v1/operator/users/{person_id}/lost-phone:
      body: {checked: Ringte firmaets eget nummer, firm_id: "{firm_id}"}
    POST /api/v1/operator/users/invitations:
      body: {email: to.til@grense.example, roles: [reader], firm_id: "{firm_id}"}
    POST /api/v1/operator/invitations/{invitation_id}/resend:
    POST /api/v1/operator/invitations/{invitation_id}/withdraw: {last: true}
    GET /brukere/{firm_id}:
    GET /brukere/{firm_id}/{person_id}/fjern:
    POST /brukere/{firm_id}/{person_id}/fjern: {form: {successor_id: ingen}}
    POST /brukere/{firm_id}/inviter: {form: {email: fem.til@grense.example, roles: reader}}
    POST /brukere/{firm_id}/invitasjoner/{invitation_id}/{what}: {with: {what: send}, form: {}}
    POST /brukere/{firm_id}/{person_id}/{what}: {with: {what: roller}, form: {seen: "", roles: reader}}

- rule: A list about a firm the utility does not know is empty
  of: operator
  in: [firm_registrar, administrator, neighbour]
  else: 403
  routes:
    GET /api/v1/operator/users/invitations: {query: "firm_id={firm_id}"}

- rule: Administrators and auditors list staff
  of: operator
  in: [administrator, auditor, neighbour]
  else: 403
  routes:
    GET /api/v1/operator/staff:
    GET /api/v1/operator/audit:
    GET /api/v1/operator/audit.csv: {query: "tag=trail_read"}
    GET /api/v1/operator/audit/feed:
    GET /api/v1/operator/staff/roles:
    GET /sporing:
    GET /ansatte:
    GET /ansatte/roller:

- rule: The administrator and the auditor read a staff member of their utility
  of: operator
  in: [administrator, auditor]
  404: [neighbour]
  else: 403
  routes:
    GET /ansatte/{person_id}: {with: {person_id: spare_staff}}

- rule: Administrators configure the portal
  of: operator
  in: [administrator, neighbour]
  else: 403
  routes:
    GET /api/v1/operator/staff/lost-phones:
    GET /api/v1/operator/staff/invitations:
    POST /api/v1/operator/staff/invitations: {body: {email: tre.til@grense.example, roles: [editor]}}
    POST /api/v1/operator/freeze-windows:
      body:
        starts_at: "$FUTURE_YEAR-01-01T08:00:00Z"
        ends_at: "$FUTURE_YEAR-01-02T08:00:00Z"
        blocks: [supplements]
        reason: {nb: a, nn: a, en: a}
    GET /api/v1/operator/deliveries:
    GET /api/v1/operator/parked:
    GET /api/v1/operator/stored-files:
    GET /oppsett/eier:
    POST /oppsett/eier: {form: {}}
    POST /malere: {form: {}}
    GET /malere/import:
    POST /malere/import: {form: {}}
    GET /api/v1/operator/meter-exports:
    POST /api/v1/operator/meter-exports:
    POST /api/v1/operator/meters/import:
    GET /api/v1/operator/meter-register.xlsx:
    POST /api/v1/operator/users/import: {body: {}}
    POST /nedetid: {form: {blocks: supplements}}
    PATCH /api/v1/operator/rules: {body: {}}
    PUT /api/v1/operator/two-factor: {body: {why: {en: Because}}}
    GET /api/v1/operator/readiness:
    GET /api/v1/operator/utility:
    PATCH /api/v1/operator/utility: {body: {theme: none}}
    GET /oppsett/klart:
    POST /oppsett/klart/kontor: {form: {seen: stale}}
    POST /oppsett/klart/omrade: {form: {}}
    POST /oppsett/klart/kontakt: {form: {}}
    POST /oppsett/klart/apne: {form: {}}
    GET /oppsett/moduler:
    POST /oppsett/moduler: {form: {seen: stale}}
    PUT /api/v1/operator/utility/modules: {body: {"off": []}}
    GET /oppsett/vedtak:
    POST /oppsett/vedtak: {form: {}}
    GET /oppsett/oving:
    POST /oppsett/oving: {form: {}}
    GET /api/v1/operator/imports:
    POST /api/v1/operator/imports/file: {body: {}}
    GET /api/v1/operator/imports/rows:
    POST /api/v1/operator/imports/rows: {body: {upload: x, columns: [], rows: [], first_line: 1}}
    PATCH /api/v1/operator/imports/rows: {body: {number: none}}
    DELETE /api/v1/operator/imports/rows:
    POST /api/v1/operator/imports/words: {body: {column: none}}
    POST /api/v1/operator/imports/run: {body: {go: false}}
    POST /api/v1/operator/imports/hide-texts: {body: {numbers: []}}
    GET /import:
    POST /import: {form: {}}
    POST /import/forklar: {form: {}}
    POST /import/for-over: {form: {go: "no"}}
    POST /import/forkast: {form: {}}
    GET /import/rader:
    GET /import/beskrivelser:
    POST /import/beskrivelser: {form: {}}
    GET /oppsett/vannverket:
    POST /oppsett/vannverket: {form: {theme: none}}
    PUT /api/v1/operator/utility/logo: {body: {picture: ""}}
    POST /oppsett/brevhode: {form: {}}
    POST /oppsett/logo: {form: {}}
    POST /oppsett/fagomrader: {form: {}}
    GET /oppsett/to-trinn:
    PUT /api/v1/operator/inactivity: {body: {warn_days: 1, rest_days: 1, erase_days: 1}}
    PUT /api/v1/operator/remembered-devices: {body: {days: -1}}
    GET /api/v1/operator/legal-notices:
    PUT /api/v1/operator/legal-notices: {body: {accessibility_url: none}}
    GET /oppsett/personvern:
    POST /oppsett/personvern: {form: {accessibility_url: none}}
    GET /oppsett/huskede-telefoner:
    POST /oppsett/huskede-telefoner: {form: {days: -1}}
    GET /oppsett/ubrukte-kontoer:
    POST /oppsett/ubrukte-kontoer: {form: {warn_days: 1}}
    POST /oppsett/to-trinn: {form: {why.en: Because}}
    GET /api/v1/operator/catalogue:
    GET /api/v1/operator/catalogue/{code}: {with: {code: case_type}}
    POST /api/v1/operator/catalogue: {body: {text: none}}
    POST /api/v1/operator/catalogue/check: {body: {text: none}}
    PUT /api/v1/operator/old-forms: {body: {forms: none}}
    GET /katalog:
    GET /katalog/{code}/ny: {with: {code: case_type}}
    POST /katalog/{code}/kontroller: {with: {code: case_type}, form: {text: none}}
    POST /katalog/{code}/publiser: {with: {code: case_type}, form: {text: none}}
    GET /katalog/ny:
    POST /katalog/ny: {form: {}}
    GET /katalog/{code}/rediger: {with: {code: case_type}}
    GET /katalog/{code}/rediger/om: {with: {code: case_type}}
    GET /katalog/{code}/rediger/steg: {with: {code: case_type}}
    GET /katalog/{code}/rediger/sporsmal: {with: {code: case_type}}
    GET /katalog/{code}/rediger/fellesdeler: {with: {code: case_type}}
    GET /katalog/{code}/rediger/innstillinger: {with: {code: case_type}}
    GET /katalog/{code}/rediger/innstilling: {with: {code: case_type}}
    POST /katalog/{code}/rediger/innstilling: {with: {code: case_type}, form: {seen: stale}}
    GET /katalog/{code}/rediger/publiser: {with: {code: case_type}}
    GET /katalog/{code}/rediger/yaml: {with: {code: case_type}}
    POST /katalog/{code}/rediger/om: {with: {code: case_type}, form: {seen: stale}}
    POST /katalog/{code}/rediger/steg: {with: {code: case_type}, form: {seen: stale}}
    POST /katalog/{code}/rediger/sporsmal: {with: {code: case_type}, form: {seen: stale}}
    POST /katalog/{code}/rediger/fellesdeler: {with: {code: case_type}, form: {seen: stale}}
    POST /katalog/{code}/rediger/publiser: {with: {code: case_type}, form: {seen: stale}}
    POST /katalog/{code}/rediger/flytt: {with: {code: case_type}, form: {seen: stale}}
    POST /katalog/{code}/rediger/fjern: {with: {code: case_type}, form: {seen: stale}}
    POST /katalog/{code}/rediger/forkast: {with: {code: case_type}, form: {seen: stale}}
    POST /katalog/{code}/rediger/prov: {with: {code: case_type}, form: {seen: stale}}
    POST /katalog/gamle-skjema: {form: {seen: ""}}
    POST /katalog/utvalg: {form: {seen: ""}}
    POST /oppsett: {form: {seen: "", transfer: none}}
    POST /soner: {form: {seen: "", code: X}}
    PUT /api/v1/operator/zones/{code}: {body: {name: X}}
    GET /drift:
    GET /feilmeldinger:
    GET /api/v1/operator/issues:
    POST /ansatte/inviter: {form: {email: seks.til@grense.example, roles: editor}}
    GET /brukere/import:
    POST /brukere/import: {form: {}}

- rule: Administrators change only their own utility's items
  of: operator
  in: [administrator]
  404: [neighbour]
  else: 403
  routes:
    POST /api/v1/operator/staff/{person_id}/roles: {body: {roles: [editor]}, with: {person_id: spare_staff}}
    POST /api/v1/operator/staff/{person_id}/lock: {with: {person_id: spare_staff}}
    POST /api/v1/operator/staff/{person_id}/unlock: {with: {person_id: spare_staff}}
    POST /api/v1/operator/staff/{person_id}/lost-phone:
      body: {checked: Viste legitimasjon}
      with: {person_id: spare_staff}
    DELETE /api/v1/operator/staff/{person_id}: {with: {person_id: spare_staff}, last: true}
    PATCH /api/v1/operator/freeze-windows/{freeze_id}: {body: {ends_at: "$FUTURE_YEAR-01-02T08:00:00Z"}}
    POST /nedetid/{freeze_id}: {form: {seen: "", ends_at: "$FUTURE_YEAR-01-02T08:00"}}
    GET /nedetid/{freeze_id}:
    GET /feilmeldinger/{reference}: {with: {reference: issue}}
    POST /feilmeldinger/{reference}: {with: {reference: issue}, form: {seen: "", state: known}}
    POST /feilmeldinger/{reference}/samme: {with: {reference: issue}, form: {}}
    POST /feilmeldinger/{reference}/publiser: {with: {reference: issue}, form: {seen: "", title.nb: Grense}}
    GET /api/v1/operator/issues/{reference}: {with: {reference: issue}}
    POST /api/v1/operator/issues/{reference}/settle: {with: {reference: issue}, body: {state: known}}
    POST /api/v1/operator/issues/{reference}/join: {with: {reference: issue}}
    POST /api/v1/operator/issues/{reference}/publish: {with: {reference: issue}, body: {title: {nb: Grense}}}
    GET /ansatte/{person_id}/fjern: {with: {person_id: spare_staff}}
    POST /ansatte/{person_id}/fjern: {with: {person_id: spare_staff}, form: {successor_id: ingen}}
    POST /ansatte/{person_id}/{what}: {with: {person_id: spare_staff, what: roller}, form: {seen: "", roles: editor}}
    POST /ansatte/invitasjoner/{invitation_id}/{what}: {with: {what: send, invitation_id: staff_invitation}, form: {}}

- rule: An unknown item is not found by an administrator
  of: operator
  404: [administrator, neighbour]
  else: 403
  routes:
    POST /api/v1/operator/staff/lost-phones/{release_id}/confirm:
    POST /ansatte/mobiler/{release_id}/bekreft: {form: {}}
    POST /api/v1/operator/parked/{id}/replay:
    POST /drift/{service}/{event_id}/pa-nytt: {form: {}}
    POST /drift/meldinger/{delivery_id}/pa-nytt: {form: {}}
    GET /import/rad: {query: "nr=none"}
    POST /import/rad: {query: "nr=none", form: {}}

- rule: Editors manage news
  of: operator
  in: [editor, neighbour]
  else: 403
  routes:
    GET /api/v1/operator/news:
    POST /api/v1/operator/news: {body: {slug: "{slug}-2", title: {nb: a}, lead: {nb: a}, body: {nb: a}}}
    GET /nyheter/ny:
    POST /nyheter/ny: {form: {title.nb: a, lead.nb: a, body.nb: a}}

- rule: Editors change the manual
  of: operator
  in: [editor, neighbour]
  else: 403
  routes:
    GET /api/v1/operator/manual:
    GET /api/v1/operator/manual/{slug}: {with: {slug: chapter}}
    PUT /api/v1/operator/manual/{slug}: {with: {slug: chapter}, body: {title: {nb: a}, text: {nb: a}}}
    DELETE /api/v1/operator/manual/{slug}: {last: true, with: {slug: chapter}}
    GET /api/v1/operator/manual-questions:
    POST /api/v1/operator/manual-questions/settle: {body: {portal: operator, words: a}}
    GET /hjelpesider:
    POST /hjelpesider: {form: {portal: operator, words: a}}
    GET /hjelpesider/ny:
    POST /hjelpesider/ny: {form: {seen: "", title.nb: a}}
    GET /hjelpesider/{slug}: {with: {slug: chapter}}
    POST /hjelpesider/{slug}: {with: {slug: chapter}, form: {seen: "", title.nb: a, text.nb: a}}
    POST /hjelpesider/{slug}/forhandsvis: {with: {slug: chapter}, form: {title.nb: a, text.nb: a}}

- rule: Editors attach files to their utility's pages
  of: operator
  in: [editor, neighbour]
  else: 403
  routes:
    POST /api/v1/operator/public-files: {body: {kind: picture, filename: a.jpg, size: 1}}
    GET /bilder/{shown_on}:
    GET /vedlegg/{shown_on}:
    POST /bilder/{shown_on}: {form: {credit: a}}
    POST /nytt-bilde: {form: {credit: a}}
    POST /vedlegg/{shown_on}: {form: {caption.nb: a}}

- rule: Only an editor may ask about a picture's inspection, and not about a case's document
  of: operator
  404: [editor, neighbour]
  else: 403
  routes:
    GET /nytt-bilde/{document_id}:

- rule: Editors manage the pictures of their utility's article
  of: operator
  in: [editor]
  404: [neighbour]
  else: 403
  routes:
    GET /api/v1/operator/public-files/{document_id}: {with: {document_id: picture}}
    PUT /api/v1/operator/public-files/{document_id}/picture: {with: {document_id: picture}, body: {shown_on: "{shown_on}", alt: {nb: a}, caption: {nb: a}, credit: a}}
    PUT /api/v1/operator/public-files/{document_id}/attachment: {with: {document_id: attachment}, body: {shown_on: "{shown_on}", caption: {nb: a}}}
    DELETE /api/v1/operator/public-files/{document_id}: {last: true, with: {document_id: attachment}}
    GET /filer/{document_id}: {with: {document_id: picture}}
    POST /filer/{document_id}: {with: {document_id: picture}, form: {alt.nb: a, caption.nb: a, credit: a}}
    POST /filer/{document_id}/fjern: {last: true, with: {document_id: picture}, form: {}}

- rule: Case handlers resend a failed message
  of: operator
  404: [caseworker, approver, zone_operator, administrator, neighbour]
  else: 403
  routes:
    POST /api/v1/operator/deliveries/{delivery_id}/resend:

- rule: Case handlers resend a failed message from the case page
  of: operator
  404: [caseworker, approver, zone_operator, administrator, blind, neighbour]
  else: 403
  routes:
    POST /saker/{case_id}/meldinger/{delivery_id}/pa-nytt: {form: {}}

- rule: Editors and administrators set contact points
  of: operator
  in: [editor, administrator, neighbour]
  else: 403
  routes:
    DELETE /api/v1/operator/contacts/{purpose}: {with: {purpose: emergency}}
    POST /kontaktpunkter/{purpose}/fjern: {with: {purpose: emergency}, form: {seen: ""}}

- rule: Duty officers and administrators set the duty number
  of: operator
  in: [duty_officer, administrator, neighbour]
  else: 403
  routes:
    GET /kontaktpunkter/{purpose}: {with: {purpose: emergency}}
    PUT /api/v1/operator/contacts/{purpose}: {with: {purpose: emergency}, body: {name: Vakt, phone: ""}}
    POST /kontaktpunkter/{purpose}: {with: {purpose: emergency}, form: {seen: "", name: Vakt, phone: ""}}

- rule: Only the listed roles set a zone's contact details
  of: operator
  in: [editor, zone_operator, administrator]
  404: [neighbour]
  else: 403
  routes:
    PUT /api/v1/operator/zones/{code}/contact: {with: {code: zone}, body: {phone: "55500023"}}
    GET /kontaktpunkter/soner/{code}: {with: {code: zone}}
    POST /kontaktpunkter/soner/{code}: {with: {code: zone}, form: {seen: "", phone: "55500023"}}

- rule: Editors change their own utility's article
  of: operator
  in: [editor]
  404: [neighbour]
  else: 403
  routes:
    GET /api/v1/operator/news/{slug}:
    PUT /api/v1/operator/news/{slug}: {body: {title: {nb: a}, lead: {nb: a}, body: {nb: a}}}
    POST /api/v1/operator/news/{slug}/publish:
    POST /api/v1/operator/news/{slug}/withdraw:
    GET /nyheter/{slug}:
    POST /nyheter/{slug}: {form: {title.nb: a, lead.nb: a, body.nb: a}}
    POST /nyheter/{slug}/forhandsvis: {form: {title.nb: a, lead.nb: a, body.nb: a}}
    GET /nyheter/{slug}/publiser:
    POST /nyheter/{slug}/publiser: {form: {seen: ""}}

- rule: Duty officers, zone operators and administrators write public notices
  of: operator
  in: [duty_officer, zone_operator, administrator, neighbour]
  else: 403
  routes:
    GET /api/v1/operator/public-notices:
    GET /api/v1/operator/outages:
    GET /api/v1/operator/orders/{order_id}/public-notice:
    POST /api/v1/operator/public-notices: {body: {kind: boil_water, area: Grensegata}}
    GET /driftsmeldinger:
    GET /driftsmeldinger/ny:
    POST /driftsmeldinger/ny: {form: {seen: "", kind: boil_water, area: Grensegata}}

- rule: Authors of notices read and release their own utility's draft
  of: operator
  in: [duty_officer, zone_operator, administrator]
  404: [neighbour]
  else: 403
  routes:
    POST /api/v1/operator/incidents/{reference}/public-notice:
    PUT /api/v1/operator/public-notices/{notice_id}: {body: {kind: boil_water, area: Grensegata}}
    POST /api/v1/operator/public-notices/{notice_id}/publish: {body: {version_token: "{notice_id}.0"}}
    DELETE /api/v1/operator/public-notices/{notice_id}: {last: true}
    GET /driftsmeldinger/{notice_id}:
    POST /driftsmeldinger/{notice_id}: {form: {version_token: "{notice_id}.0"}}
    GET /driftsmeldinger/{notice_id}/endre:
    POST /driftsmeldinger/{notice_id}/endre: {form: {seen: "", kind: boil_water, area: Grensegata}}

- rule: The editor plans seminars
  of: operator
  in: [editor, neighbour]
  else: 403
  routes:
    GET /api/v1/operator/seminars:
    POST /api/v1/operator/seminars: {body: {title: {nb: a}}}
    GET /fagdager:
    GET /fagdager/ny:
    POST /fagdager/ny: {form: {seen: "", title.nb: a}}

- rule: Editors change their own utility's seminar
  of: operator
  in: [editor]
  404: [neighbour]
  else: 403
  routes:
    GET /api/v1/operator/seminars/{slug}: {with: {slug: seminar}}
    PUT /api/v1/operator/seminars/{slug}: 
      with: {slug: seminar}
      body:
        title: {nb: a}
        about: {nb: a}
        venue: {name: Kaien}
        day: "$FUTURE_YEAR-05-06"
        answer_by: "$FUTURE_YEAR-05-01"
        slots: [{starts: "08:00", ends: "11:00", capacity: 10}]
    POST /api/v1/operator/seminars/{slug}/publish: {with: {slug: seminar}}
    POST /api/v1/operator/seminars/{slug}/call-off: {with: {slug: spare_seminar}, last: true}
    GET /api/v1/operator/seminars/{slug}/attendance: {with: {slug: seminar}}
    GET /api/v1/operator/seminars/{slug}/attendance.csv: {with: {slug: seminar}}
    POST /api/v1/operator/seminars/{slug}/attendance: {with: {slug: seminar}, body: {slot: 1, came: 0}}
    POST /api/v1/operator/seminars/{slug}/invite: {with: {slug: seminar}}
    GET /fagdager/{slug}: {with: {slug: seminar}}
    POST /fagdager/{slug}: {with: {slug: seminar}, form: {go: publish, seen: ""}}
    GET /fagdager/{slug}/endre: {with: {slug: seminar}}
    POST /fagdager/{slug}/endre:
      with: {slug: seminar}
      form:
        seen: ""
        title.nb: a
        about.nb: a
        venue.name: Kaien
        day: "$FUTURE_YEAR-05-06"
        answer_by: "$FUTURE_YEAR-05-01"
        slots.0.starts: "08:00"
        slots.0.ends: "11:00"
        slots.0.capacity: "10"
    GET /fagdager/{slug}/pameldte: {with: {slug: seminar}}
    GET /api/v1/operator/seminars/{slug}/remarks: {with: {slug: seminar}}
    POST /api/v1/operator/seminars/{slug}/thanks: {with: {slug: seminar}, body: {thanks: {nb: Takk}}}
    POST /fagdager/{slug}/takk: {with: {slug: seminar}, form: {seen: "", thanks.nb: Takk}}
    GET /fagdager/{slug}/innspill: {with: {slug: seminar}}
    GET /fagdager/{slug}/navneskilt: {with: {slug: seminar}}
    GET /fagdager/{slug}/oppmote: {with: {slug: seminar}}
    POST /fagdager/{slug}/oppmote/{number}: {with: {slug: seminar}, form: {came: "0"}}

- rule: An unknown seminar question is not found
  of: operator
  404: [editor, neighbour]
  else: 403
  routes:
    POST /api/v1/operator/seminars/{slug}/remarks/{remark_id}: {with: {slug: seminar}}
    GET /fagdager/{slug}/innspill/{remark_id}: {with: {slug: seminar}}
    POST /fagdager/{slug}/innspill/{remark_id}: {with: {slug: seminar}, form: {}}

- rule: A seminar that is not over has no feedback
  of: contractor
  409: [firm, foreign]
  403: [key]
  routes:
    POST /api/v1/seminars/{slug}/feedback: {with: {slug: seminar}, body: {feedback: {useful: 5}}}
    POST /fagdager/{slug}/tilbakemelding: {with: {slug: seminar}, form: {useful: "5"}}

- rule: A firm sees whether it is invited to seminars
  of: contractor
  in: [firm, foreign]
  403: [key]
  routes:
    GET /api/v1/seminar-mail:

- rule: A firm's users, except readers, sign it up for a seminar
  of: contractor
  in: [firm_admin, applicant, field_worker, foreign]
  403: [reader, key]
  routes:
    POST /api/v1/seminars/{slug}/registrations: {with: {slug: seminar}, body: {slot: 1, headcount: 1}}
    DELETE /api/v1/seminars/{slug}/registrations/{slot}: {with: {slug: seminar}}
    PUT /api/v1/seminar-mail: {body: {wanted: true}}
    POST /fagdager/invitasjoner: {form: {wanted: "yes"}}
    GET /fagdager/{slug}/pamelding/{number}: {with: {slug: seminar}}
    POST /fagdager/{slug}/pamelding/{number}: {with: {slug: seminar}, form: {headcount: "1", seen: ""}}
    POST /fagdager/{slug}/avbud/{number}: {with: {slug: seminar}, form: {}}

- rule: The duty centre and the auditor list incidents
  of: operator
  in: [duty_officer, administrator, auditor, neighbour]
  else: 403
  routes:
    GET /hendelser:
    GET /tavle:
    GET /vaktstatistikk:
    GET /api/v1/operator/incident-counts:
    GET /api/v1/operator/incident-log.csv: {query: "since=2026-01-01&until=2026-12-31"}
    GET /api/v1/operator/incidents:
    GET /api/v1/operator/shift-notes:

- rule: The duty centre manages who is on call
  of: operator
  in: [duty_officer, neighbour]
  else: 403
  routes:
    POST /api/v1/operator/shift-notes: {body: {text: Alt rolig}}
    POST /vaktnotat: {form: {text: Alt rolig}}
    PUT /api/v1/operator/on-call: {body: {on_call: {phones: ["+4799900001", "+4799900002"]}}}

- rule: Duty officers record phoned reports
  of: operator
  in: [duty_officer, neighbour]
  else: 403
  routes:
    GET /ny-hendelse:
    POST /ny-hendelse: {form: {seen: ""}}
    POST /bestillinger/haster/uten-foretak: {form: {}}
    POST /api/v1/operator/incidents: {body: {place: {address: Kaien 2}, description: Vann i veien, severity: 4, reporter: {name: Kari, phone: "+4790000077"}}}

- rule: The duty centre authorises wall displays
  of: operator
  in: [duty_officer, administrator, neighbour]
  else: 403
  routes:
    GET /skjermer:
    POST /skjermer: {form: {}}
    GET /api/v1/operator/screens:
    POST /api/v1/operator/screens: {body: {}}

- rule: An unknown wall display is not found
  of: operator
  404: [duty_officer, administrator, neighbour]
  else: 403
  routes:
    POST /skjermer/{screen_id}/avslutt: {form: {}}
    DELETE /api/v1/operator/screens/{screen_id}:

- rule: Every user may search for a property
  of: both
  in: [firm, foreign, staff, neighbour]
  403: [key]
  routes:
    GET /eiendommer: {query: "q=164/123"}

- rule: Those who read cases see their own part of a property
  of: both
  in: [firm, foreign, readers, neighbour]
  else: 403
  routes:
    GET /eiendommer/{key}: {with: {key: property}}

- rule: A firm's users and API keys read their own part of a property
  of: contractor
  in: [firm, foreign, key]
  routes:
    GET /api/v1/properties/{key}: {with: {key: property}}

- rule: A firm's people see their own part of a property's map
  of: contractor
  in: [firm, foreign]
  403: [key]
  routes:
    GET /api/v1/properties/{key}/map: {with: {key: property}}

- rule: Staff who read cases read their utility's part of a property
  of: operator
  in: [readers, neighbour]
  else: 403
  routes:
    GET /api/v1/operator/properties/{key}: {with: {key: property}}
    GET /api/v1/operator/properties/{key}/map: {with: {key: property}}

- rule: The duty centre and the auditor read an incident of their utility
  of: operator
  in: [duty_officer, administrator, auditor]
  404: [neighbour]
  else: 403
  routes:
    GET /hendelser/{reference}:
    GET /api/v1/operator/incidents/{reference}:
    GET /api/v1/operator/incidents/{reference}/log:
    GET /api/v1/operator/incidents/{reference}/log.csv:
    GET /api/v1/operator/incidents/{reference}/map:
    GET /api/v1/operator/incidents/{reference}/nearby:
    GET /api/v1/operator/incidents/{reference}/nearby/map:

- rule: A recording that is not in the incident's log is not found
  of: operator
  404: [duty_officer, administrator, auditor, neighbour]
  else: 403
  routes:
    GET /api/v1/operator/incidents/{reference}/recordings/{recording}: {with: {recording: reference}}

- rule: The duty centre manages the roster
  of: operator
  in: [duty_officer, administrator, neighbour]
  else: 403
  routes:
    GET /vaktplan:
    GET /vaktplan/varsling:
    POST /vaktplan/turnus: {form: {seen: ""}}
    POST /vaktplan/turnus/fjern: {form: {seen: ""}}
    POST /vaktplan/vikar: {form: {}}
    POST /vaktplan/bytte: {form: {}}
    POST /vaktplan/telefoner: {form: {seen: ""}}
    POST /vaktplan/prove: {form: {}}
    POST /vaktplan/varsling/{severity}: {form: {seen: ""}}
    GET /api/v1/operator/on-call:
    POST /api/v1/operator/on-call/test-call:
    GET /api/v1/operator/rosters:
    PUT /api/v1/operator/rosters/{line}/rotations/{begins_on}: {body: {hand_over: "08:00", days: 7, people: [none]}}
    POST /api/v1/operator/rosters/{line}/overrides: {body: {starts_at: x, ends_at: x, person_id: none}}
    POST /api/v1/operator/rosters/{line}/swaps: {body: {starts_at: x, ends_at: x, person_id: none}}
    GET /api/v1/operator/escalation-plans:
    PUT /api/v1/operator/escalation-plans/{severity}: {body: {steps: []}}

- rule: An unknown roster entry is not found
  of: operator
  404: [duty_officer, administrator, neighbour]
  else: 403
  routes:
    DELETE /api/v1/operator/rosters/{line}/rotations/{begins_on}:
    DELETE /api/v1/operator/overrides/{override_id}:
    POST /api/v1/operator/swaps/{swap_id}/actions/{answer}:
    POST /vaktplan/vikar/{override_id}/fjern: {form: {}}
    POST /vaktplan/bytte/{swap_id}/{answer}: {form: {}}

- rule: Duty officers handle their own utility's incident
  of: operator
  in: [duty_officer]
  404: [neighbour]
  else: 403
  routes:
    POST /api/v1/operator/incidents/{reference}/actions/ack:
    POST /api/v1/operator/incidents/{reference}/actions/escalate:
    POST /api/v1/operator/incidents/{reference}/actions/take-over:
    POST /api/v1/operator/incidents/{reference}/actions/join: {body: {into: "{reference}"}}
    POST /api/v1/operator/incidents/{reference}/actions/part:
    POST /api/v1/operator/incidents/{reference}/actions/step: {body: {step: send_crew}}
    POST /api/v1/operator/incidents/{reference}/log: {body: {text: Ringt}}
    POST /api/v1/operator/incidents/{reference}/photos: {form: {}}
    DELETE /api/v1/operator/incidents/{reference}/photos/{document_id}:
    PUT /api/v1/operator/incidents/{reference}/facts: {body: {severity: 2}}
    POST /api/v1/operator/incidents/{reference}/actions/reopen:
    POST /api/v1/operator/incidents/{reference}/actions/resolve: {body: {note: Ferdig}}
    POST /api/v1/operator/incidents/{reference}/actions/resolve-source: {body: {only: ["{reference}"], note: Ferdig}}
    POST /hendelser/{reference}/{move}: {with: {move: kvitter}, form: {}}
    POST /hendelser/{reference}/bilder: {form: {}}
    POST /hendelser/{reference}/samle: {form: {}}
    POST /hendelser/{reference}/varsle: {form: {}}
    POST /hendelser/{reference}/opplysninger: {form: {seen: "", severity: "2"}}
    POST /hendelser/{reference}/lukk: {form: {note: Ferdig}}
    POST /hendelser/{reference}/lukk-alle: {form: {note: Ferdig, only: "{reference}"}}

- rule: Duty officers and zones record that the water is on again, after an incident has been closed
  of: operator
  409: [duty_officer, zone_operator]
  404: [neighbour]
  else: 403
  routes:
    POST /api/v1/operator/incidents/{reference}/actions/water-on:
    POST /vannet-er-pa/{reference}: {form: {}}

- rule: Only a colleague at the duty centre can be asked to help
  of: operator
  403: [caseworker, approver, zone_operator, editor, firm_registrar, archivist, administrator, auditor]
  else: 404
  routes:
    POST /api/v1/operator/incidents/{reference}/actions/ask-colleague: {body: {person_id: nobody}}

- rule: Every user lists the kinds of order, and their own orders and duties
  of: both
  in: [firm, foreign, key, staff, neighbour]
  routes:
    GET /api/v1/calendar:
    GET /api/v1/duties:
    GET /api/v1/owed-documentation:
    GET /api/v1/orders:
    GET /api/v1/order-kinds:

- rule: Readers of a case read its orders and checklist
  of: both
  in: [firm, key, readers]
  404: [foreign, blind, neighbour]
  routes:
    GET /api/v1/cases/{case_id}/orders:
    GET /api/v1/cases/{case_id}/checklist:
    GET /api/v1/cases/{case_id}/survey-comparison:
    GET /api/v1/cases/{case_id}/as-built.zip:
    GET /api/v1/order-kinds/{kind}/windows: {query: "case_id={case_id}"}

- rule: An unknown order is not found
  of: both
  404: [firm, foreign, key, staff, neighbour]
  routes:
    GET /api/v1/orders/{order_id}:

- rule: An unknown calendar address is not found
  of: both
  404: [firm, foreign, staff, neighbour]
  403: [key]
  routes:
    DELETE /api/v1/calendar-addresses/{address_id}:
    POST /min-side/kalender/{address_id}/avslutt: {form: {}}

- rule: A firm cannot change an unknown order
  of: contractor
  404: [firm, foreign, key]
  routes:
    POST /api/v1/orders/{order_id}/actions/change: {body: {wanted: {date: "$FUTURE_YEAR-01-15"}}}
    POST /api/v1/orders/{order_id}/actions/cancel:
    POST /api/v1/orders/{order_id}/actions/report_told:

- rule: Staff cannot change an unknown order
  of: operator
  404: [staff, neighbour]
  routes:
    POST /api/v1/orders/{order_id}/actions/accept:
    POST /api/v1/orders/{order_id}/actions/move: {body: {wanted: {date: "$FUTURE_YEAR-01-15"}}}
    POST /api/v1/orders/{order_id}/actions/reject: {body: {reason: Nei takk}}
    POST /api/v1/orders/{order_id}/actions/start:
    POST /api/v1/orders/{order_id}/actions/complete:
    POST /api/v1/orders/{order_id}/actions/report_fault: {body: {reason: Rør ligger for høyt}}
    POST /api/v1/orders/{order_id}/actions/reopen:
    POST /api/v1/orders/{order_id}/actions/postpone: {body: {reason: Senere}}
    POST /api/v1/orders/{order_id}/actions/wasted_trip: {body: {reason: Bomtur}}
    GET /bestillinger/{order_id}:

- rule: An unknown order is not found on a firm's pages
  of: contractor
  404: [firm, foreign]
  403: [key]
  routes:
    GET /bestillinger/{order_id}:
    POST /bestillinger/{order_id}/{move}: {with: {move: cancel}, form: {}}

- rule: Work is neither ordered nor documented before an approval
  of: contractor
  409: [firm, key]
  404: [foreign]
  routes:
    POST /api/v1/cases/{case_id}/orders: {body: {kind: shut_off}}
    POST /api/v1/cases/{case_id}/actions/order_work: {body: {kind: shut_off}}
    POST /api/v1/cases/{case_id}/checklist/{item}/take-back: {body: {document_id: fil}}

- rule: Only its firm opens a case's pages for orders and documentation
  of: contractor
  in: [firm]
  404: [foreign]
  403: [key]
  routes:
    GET /saker/{case_id}/bestill:
    GET /saker/{case_id}/dokumentasjon:
    GET /saker/{case_id}/ferdigbrev:
    GET /saker/{case_id}/mer-tid:
    POST /saker/{case_id}/bestill: {query: "type=shut_off", form: {kind: shut_off}}
    POST /saker/{case_id}/dokumentasjon/{item}: {form: {}}
    POST /saker/{case_id}/dokumentasjon/{item}/ta-tilbake: {form: {document_id: fil}}
    POST /saker/{case_id}/ferdig: {form: {}}
    POST /saker/{case_id}/lever: {form: {}}

- rule: An unknown duty has no page
  of: contractor
  404: [firm, foreign]
  403: [key]
  routes:
    GET /saker/{case_id}/plikter/{duty_id}:
    POST /saker/{case_id}/plikter/{duty_id}: {form: {text: Gjort}}

- rule: A firm has a page of its orders, and one of its duties
  of: contractor
  in: [firm, foreign]
  403: [key]
  routes:
    GET /kalender:
    GET /bestillinger:
    GET /plikter:

- rule: Staff who deal with firms may ask for an order's contact, here of an order that does not exist
  of: operator
  404: [caseworker, approver, zone_operator, duty_officer, neighbour]
  else: 403
  routes:
    GET /api/v1/operator/orders/{order_id}/contact:

- rule: Staff see their utility's calendar and the documentation that firms owe
  of: operator
  in: [staff, neighbour]
  routes:
    GET /bestillinger:
    GET /dagens-jobber:
    GET /plikter:
    GET /dokumentasjon:
    GET /api/v1/operator/unchecked-documentation:

- rule: Orders are planned by the zone and the duty centre
  of: operator
  404: [zone_operator, duty_officer, neighbour]
  else: 403
  routes:
    POST /bestillinger/{order_id}/{move}: {with: {move: accept}, form: {}}

- rule: Duty officers and zone operators place urgent orders
  of: operator
  in: [zone_operator, duty_officer, neighbour]
  else: 403
  routes:
    GET /bestillinger/haster:
    POST /bestillinger/haster: {form: {kind: shut_off}}
    POST /api/v1/orders/urgent:
      body: {orgnr: "999999999", kind: shut_off, place: Storgata 1, details: {description: Brudd, on_site: Vakta}}

- rule: Administrators set order rules, and zone operators set crews
  of: operator
  in: [administrator, zone_operator, neighbour]
  else: 403
  routes:
    PATCH /api/v1/operator/order-rules: {body: {}}
    GET /bestillinger/regler:
    POST /bestillinger/regler: {form: {seen: "", crews: ""}}

- rule: Caseworkers, approvers and zone operators check documentation
  of: operator
  409: [caseworker, approver, zone_operator]
  404: [neighbour]
  else: 403
  routes:
    POST /api/v1/cases/{case_id}/checklist/{item}/check: {body: {approved: true, reason: Sett på stedet}}
    POST /saker/{case_id}/kontroll/{item}: {form: {go: approve, reason: Sett på stedet}}

- rule: Users and API keys read their own feed
  of: both
  in: [firm, foreign, key, readers, neighbour]
  403: [blind]
  routes:
    GET /api/v1/feed:

- rule: Administrators and auditors see the utility's API keys
  of: operator
  in: [administrator, auditor, neighbour]
  else: 403
  routes:
    GET /api-nokler:
    GET /api/v1/operator/api-keys:

- rule: Administrators create the utility's API keys and webhooks
  of: operator
  in: [administrator, neighbour]
  else: 403
  routes:
    POST /api-nokler: {form: {}}
    POST /api/v1/operator/api-keys: {body: {name: Grense, scopes: ["fees:read"]}}
    GET /webhooks:
    POST /webhooks: {form: {}}

- rule: Administrators manage only their own utility's API keys and webhooks
  of: operator
  in: [administrator]
  404: [neighbour]
  else: 403
  routes:
    DELETE /api/v1/operator/api-keys/{key_id}: {last: true, with: {key_id: utility_key}}
    POST /api-nokler/{key_id}/fjern: {last: true, form: {}, with: {key_id: utility_key_2}}
    GET /webhooks/{webhook_id}: {with: {webhook_id: utility_webhook}}
    POST /webhooks/{webhook_id}: {form: {action: pause}, with: {webhook_id: utility_webhook}}

- rule: Administrators and API keys list and create webhooks
  of: both
  in: [firm_admin, foreign, key, administrator, neighbour]
  else: 403
  routes:
    GET /api/v1/webhooks:
    POST /api/v1/webhooks: {body: {name: Grense, url: ingen}}

- rule: Only its firm manages a webhook
  of: both
  in: [firm_admin, key]
  404: [foreign, administrator, neighbour]
  else: 403
  routes:
    GET /api/v1/webhooks/{webhook_id}:
    GET /api/v1/webhooks/{webhook_id}/deliveries:
    POST /api/v1/webhooks/{webhook_id}/pause:
    POST /api/v1/webhooks/{webhook_id}/secret:
    POST /api/v1/webhooks/{webhook_id}/test:
    POST /api/v1/webhooks/{webhook_id}/replay: {body: {}}
    POST /api/v1/webhooks/{webhook_id}/resume: {with: {webhook_id: idle_webhook}}
    DELETE /api/v1/webhooks/{webhook_id}: {last: true}

- rule: A firm's administrator has the webhook pages
  of: contractor
  in: [firm_admin, foreign]
  else: 403
  routes:
    GET /foretak/webhooks:
    POST /foretak/webhooks: {form: {}}

- rule: A firm's administrator opens only that firm's webhooks
  of: contractor
  in: [firm_admin]
  404: [foreign]
  else: 403
  routes:
    GET /foretak/webhooks/{webhook_id}:
    POST /foretak/webhooks/{webhook_id}: {form: {action: pause}}

- rule: The applicant's writers and those who handle a case send its owner a link
  of: both
  in: [firm_admin, applicant, key, caseworker, approver]
  404: [foreign, neighbour]
  else: 403
  routes:
    POST /api/v1/cases/{case_id}/owner-link: {body: {email: eier@grense.example}}

- rule: Staff send the owner's link from the case page
  of: operator
  in: [caseworker, approver]
  404: [neighbour]
  else: 403
  routes:
    POST /saker/{case_id}/eier: {form: {email: eier@grense.example}}

- rule: The writers of an approved firm look up a meter or a repair order
  of: contractor
  in: [firm_admin, applicant, key, other]
  else: 403
  routes:
    POST /api/v1/meter-lookups: {body: {property: {kommunenr: "4601", gnr: 1, bnr: 1}}}
    GET /api/v1/repair-orders/lookup: {query: "number=VA-2020-1&address=Storgata+1"}

- rule: The same users look up a repair order on its page
  of: contractor
  in: [firm_admin, applicant, other]
  else: 403
  routes:
    POST /palegg: {form: {number: VA-2020-1, address: Storgata 1}}

- rule: The writers of any firm open the look-up of repair orders
  of: contractor
  in: [firm_admin, applicant, foreign]
  else: 403
  routes:
    GET /palegg:

- rule: Administrators read a case's meter swaps
  of: operator
  in: [administrator]
  404: [neighbour]
  else: 403
  routes:
    GET /api/v1/operator/cases/{case_id}/meter-swaps:

- rule: Only administrators learn that a meter export does not exist
  of: operator
  404: [administrator, neighbour]
  else: 403
  routes:
    GET /api/v1/operator/meter-exports/{number}.csv: {with: {number: missing_export}}
    GET /api/v1/operator/meter-exports/{number}.xlsx: {with: {number: missing_export}}

- rule: Staff who read cases read the meter register
  of: operator
  in: [caseworker, approver, zone_operator, duty_officer, archivist, administrator, auditor, neighbour]
  else: 403
  routes:
    GET /malere:
    GET /api/v1/operator/meters:
    GET /api/v1/operator/meter-jobs:

- rule: Only that utility's staff read a meter
  of: operator
  in: [caseworker, approver, zone_operator, duty_officer, archivist, administrator, auditor]
  404: [neighbour]
  else: 403
  routes:
    GET /malere/{number}: {with: {number: meter}}
    GET /api/v1/operator/meters/{number}: {with: {number: meter}}

- rule: Caseworkers, approvers and administrators add a row to their own register
  of: operator
  in: [caseworker, approver, administrator, neighbour]
  else: 403
  routes:
    POST /api/v1/operator/meters: {body: {number: "4242"}}

- rule: Only they learn that a fact about a meter does not exist
  of: operator
  404: [caseworker, approver, administrator, neighbour]
  else: 403
  routes:
    DELETE /api/v1/operator/meters/{number}/facts/{fact_id}: {with: {number: meter}}

- rule: They correct their own utility's meter, and a case's meter work
  of: operator
  in: [caseworker, approver, administrator]
  404: [neighbour]
  else: 403
  routes:
    POST /malere/{number}: {form: {number: "4141", seen: ""}, with: {number: meter}}
    POST /saker/{case_id}/maler: {form: {}}
    POST /api/v1/operator/meter-jobs/{case_id}/dismiss:

- rule: The applicant's writers, and staff who correct the register, add to a case's meter work
  of: both
  in: [firm_admin, applicant, key, caseworker, approver, administrator]
  404: [foreign, neighbour]
  else: 403
  routes:
    POST /api/v1/cases/{case_id}/meter-work: {body: {}}

- rule: Caseworkers and approvers register an application
  of: operator
  in: [caseworker, approver, neighbour]
  else: 403
  routes:
    POST /brev-til-post/erstatt: {form: {}}
    GET /ny-sak:
    GET /ny-sak/{code}: {with: {code: paper_type}}
    POST /ny-sak/{code}: {with: {code: paper_type}, form: {}}
    POST /api/v1/operator/registered-cases:

- rule: Caseworkers and approvers continue a paper case
  of: operator
  in: [caseworker, approver]
  404: [neighbour]
  else: 403
  routes:
    POST /api/v1/operator/cases/{case_id}/reissue-letter: {body: {letter: receipt}}
    GET /saker/{case_id}/fra-sokeren/{action}: {with: {action: applicants_action}}
    POST /saker/{case_id}/fra-sokeren/{action}: {with: {action: applicants_action}, form: {text: Uenig, received_on: "2020-01-15"}}
    POST /api/v1/operator/registered-cases/{case_id}/corrections: {body: {name: Pia Eier, reason: Feil navn}}
    POST /api/v1/operator/unlinked-appeals/{case_id}/link: {body: {}}

- rule: They cancel a registration, and roles that read no cases do not learn that it exists
  of: operator
  in: [caseworker, approver]
  404: [blind, neighbour]
  else: 403
  routes:
    POST /api/v1/cases/{case_id}/actions/cancel_registration: {body: {reason: Dobbelt}}

- rule: Neither a firm's case nor an unknown appeal has a registration to change
  of: operator
  404: [caseworker, approver, neighbour]
  else: 403
  routes:
    GET /saker/{case_id}/rett-opplysninger:
    POST /saker/{case_id}/rett-opplysninger: {form: {}}
    POST /klager-uten-vedtak: {form: {case_id: none}}

- rule: Staff who read cases see the appeals that are not linked
  of: operator
  in: [readers, neighbour]
  else: 403
  routes:
    GET /klager-uten-vedtak:
    GET /api/v1/operator/unlinked-appeals:
    GET /palegg:
    GET /api/v1/operator/repair-orders:

- rule: Caseworkers, approvers and archivists post letters
  of: operator
  in: [caseworker, approver, archivist, neighbour]
  else: 403
  routes:
    GET /brev-til-post:
    POST /brev-til-post: {form: {}}
    GET /api/v1/operator/letters-to-post:
    POST /api/v1/operator/letters-to-post/posting: {body: {document_ids: []}}

- rule: Those who handle cases or incidents send an advance notice
  of: operator
  in: [caseworker, approver, zone_operator, duty_officer, neighbour]
  else: 403
  routes:
    GET /nytt-palegg:
    POST /nytt-palegg: {form: {}}
    POST /api/v1/operator/repair-orders:

- rule: Approvers order a repair
  of: operator
  in: [approver]
  404: [neighbour]
  else: 403
  routes:
    POST /api/v1/operator/repair-orders/{case_id}/order: {body: {text: Tett, legal_basis: Vilkår, repair_by: "$FUTURE_YEAR-01-15"}}
    POST /saker/{case_id}/palegg: {form: {text: Tett, legal_basis: Vilkår, repair_by: "$FUTURE_YEAR-01-15"}}

- rule: Those who handle cases, and the administrator, review the cases on older forms
  of: operator
  in: [caseworker, approver, administrator, neighbour]
  else: 403
  routes:
    GET /saker-etter-oppgradering:
