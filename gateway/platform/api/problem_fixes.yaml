# What a client does about a problem. A code that is not listed gets the advice for its kind.
# Paths are relative to /api/v1.

kinds:
  invalid: Correct the request and send it again. If the problem has `errors`, each names a field and what is wrong with it.
  unauthenticated: Log in again, or send a valid API key as a bearer token.
  forbidden: Do not retry with the same credential. The call needs another role, scope or user.
  not_found: Check the id, and that the credential belongs to the firm and utility that own the resource.
  conflict: Read the resource again, and repeat the request only if it still applies. The same request fails until the state changes.
  precondition_required: Read the resource, check that the request still applies, and send its version in the field that `errors` names.
  too_many: Wait for the number of seconds in `Retry-After`, then retry.
  too_large: Send less in one request. `facts` has the limit, if there is one.
  unavailable: Wait for the number of seconds in `Retry-After`, then retry with the same `Idempotency-Key`.
  late: Retry with the same `Idempotency-Key`. If the first request took effect, you get its response.

codes:
  SignInNeeded: >-
    Send `Authorization: Bearer` with an API key or a session token. A firm's key works on the contractor portal's host, and staff
    credentials on the operator portal's. A key that has expired or been revoked must be replaced.
  ScopeMissing: Create a key with the scope in the operation's `x-key-scope`, or `x-utility-key-scope` for the utility. An operation without one cannot be called with a key.
  RoleMissing: Ask an administrator for one of the roles in `facts.needs`.
  CsrfFailed: With a session cookie, send the value of the `__Host-csrf` cookie in `X-CSRF-Token`. A bearer token needs neither.
  StepUpNeeded: Have the user confirm with a second factor, then repeat the request within ten minutes.
  PageNotFound: Check the path, which begins with `/api/v1`. Staff operations exist only on the operator portal's host.
  MethodNotAllowed: Use one of the methods that the reference lists for the path.
  UnknownHost: Use the portal's public host name. A proxy must pass the `Host` header on.
  BodyNotJson: "Send a JSON body in UTF-8, with `Content-Type: application/json`."
  BodyTooLarge: Send files through `POST /cases/{case_id}/uploads`, not in a JSON body.
  KeyReused: Use a new `Idempotency-Key` for each new request, and the same one only when you repeat a request unchanged.
  AlreadyDone: The first request succeeded. If you lost its secret, revoke what it created and create another.
  NothingChanged: Do not retry. Check the ids that you sent, and read the resource to see whether it is already as you want it.
  Overtaken: Read the resource again, reapply your change, and send the new version.
  Outdated: Read the resource again, check that the action still applies, and send the new `version_token`.
  InternalFault: Retry once with the same `Idempotency-Key`. If it fails again, give the utility the `request_id`.
  NoSuchCaseType: Use a `code` from `GET /catalogue`.
  CaseNotFound: Use the `case_id`, not the case number. `GET /cases?q=` finds a case by its number.
  CaseLost: Discard what you have stored of the case, and submit it again. It gets a new id and number.
  PausedAfterRestore: Retry later with the same key. Then read the feed from the start, since cases may have been set back.
  CaseUnknown: A new draft takes a moment to reach the documents service. Retry for a few seconds, then check the `case_id`.
  StaleVersion: Read the case again, reapply your answers, and send its current `version`.
  InvalidForm: Correct the answers in `errors`. `GET /catalogue/{code}` has the form's JSON Schema.
  FormIncomplete: Send the answers in `errors` with `PATCH /cases/{case_id}/form`. `GET /cases/{case_id}/check` lists them before you submit.
  WarningsUnconfirmed: Show the warnings to the user. Correct the answers, or confirm the warnings when you submit again.
  DraftOutdated: Move the draft to the newest version of its type, check the answers, and submit again.
  ActionNotOpen: Read the case. Its `actions` list what can be done now, and why the others cannot.
  FirmNotApproved: Keep the draft, and submit it when the utility has approved the firm.
  NotForYourProfession: The firm's administrator must add the profession to the firm's profile, and the utility must approve it.
  QualificationMissing: The firm's administrator must add the qualification to the firm's profile, and the utility must verify it.
  IntakeFrozen: Keep the draft, and submit it when the period has ended. Emergencies can always be reported.
  NotYourPart: Ask the applicant firm to do it, or to give your firm the right to contribute.
  UnknownItem: Use an `item_id` from the case's open deficiency letter.
  AlreadyAnswered: Read the case to see the colleague's answer, and decide whether to replace it.
  DocumentNotReady: If `facts.state` is `unknown`, wait for `Retry-After` and retry. If the file was rejected or removed, upload another.
  FileTypeNotAllowed: Upload a file with one of the extensions in `facts.allowed`, or use another `kind`.
  FileTooLarge: Split or compress the file to less than `facts.limit` bytes.
  PartsMissing: Send the parts in `facts.missing`, then complete the upload again. `GET /uploads/{upload_id}` has their URLs.
  PartIncomplete: Send the part again, with exactly the `size` that the upload gives for it.
  UploadNotFound: Start the upload again. An unfinished upload expires after 24 hours.
  NotAccepted: Wait until `GET /documents/{document_id}` has the state `accepted`. A rejected file cannot be downloaded.
  TooMuchForOnePdf: Use `GET /cases/{case_id}/documents.zip`.
  WindowTaken: Choose another time from `GET /order-kinds/{kind}/windows`.
  OrderTooLate: Choose a later time from `GET /order-kinds/{kind}/windows`.
  DocumentationIncomplete: Deliver the items that `GET /cases/{case_id}/checklist` lists as missing or returned.
  FeedCursorExpired: Take `latest` from `GET /feed` as your new cursor, then read the cases that you follow again.
