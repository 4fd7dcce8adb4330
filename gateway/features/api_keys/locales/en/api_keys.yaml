api_keys:
  title: API keys
  lead: With a key, software of your own can fetch and send cases for {firm}.
  link: API keys for the firm's own software
  made: The key {name} has been made
  copy_now: Copy the key now. It is shown this once only.
  secret: The key
  description: Description of the API, for whoever writes the software
  how: The software sends it with each request, like this
  removed: The key has been removed and can no longer be used.
  in_use: Keys in use
  none: The firm has no keys here.
  soon: Runs out soon
  until: Valid until {day}
  used: Last used {when}
  never_used: Never used
  by: Made by {name} {day}
  remove: Remove
  remove_named: Remove {name}
  new: Make a new key
  name: Name
  name_help: The name of the software, for example. It is shown in the case when the software does something.
  may: What may the software do?
  may_help: Choose no more than it needs. No key can do more than an applicant.
  valid: How long should it be valid?
  days: "{count} days"
  make: Make key
  scope:
    cases_read: Read cases
    cases_write: Send and change cases
    documents_read: Read documents
    documents_write: Upload files
    firm_read: Read the firm's profile
refusal:
  SessionNotFound: We cannot find the session.
  ApiKeyNotFound: We cannot find the key.
  TooManyApiKeys: The firm has as many keys as it may have.
  ScopeMissing: The key does not allow this.
refusal_detail:
  TooManyApiKeys: "Remove one of them first. A firm may have {most}."
