api_keys:
  title: API keys
  lead: An API key lets your own software retrieve and submit cases for {firm}.
  made: Key {name} created
  copy_now: Copy the key now. It will not be shown again.
  secret: API key
  description: API documentation for developers
  how: The software sends the key with each request, like this
  removed: The key has been removed and can no longer be used.
  in_use: Keys in use
  none: The firm has no keys here.
  soon: Expires soon
  until: Valid until {day}
  used: Last used {when}
  never_used: Never used
  by: Created by {name} {day}
  remove: Remove
  remove_named: Remove {name}
  new: Create a new key
  name: Name
  name_help: For example, the name of the software. It is shown on the case when the software makes a change.
  may: What can the software do?
  may_help: Only select the permissions it needs. A key cannot do more than an applicant can.
  valid: How long should the key be valid?
  days: "{count} days"
  make: Create key
  scope:
    cases_read: Read cases
    cases_write: Submit and edit cases
    documents_read: Read documents
    documents_write: Upload files
    firm_read: Read the firm's profile
refusal:
  SessionNotFound: We cannot find the session.
  ApiKeyNotFound: We cannot find the key.
  TooManyApiKeys: The firm has reached the maximum number of keys.
  ScopeMissing: The key does not have permission to do this.
refusal_detail:
  TooManyApiKeys: Remove a key first. A firm can have up to {most}.
