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
    fees_read: Read the invoice basis
    audit_read: Follow the audit log
    webhooks_manage: Set up webhooks, which report changes to cases
utility_keys:
  lead: Let the utility's own systems, such as the pipe register and the billing system, fetch data.
  none: The utility has no keys.
  name_help: For example the name of the system. It is shown in the audit log.
  may_help: Choose no more than it needs. Reading documents includes internal and shielded ones. No key can change a case.
refusal:
  SessionNotFound: We cannot find the session.
  ApiKeyNotFound: We cannot find the key.
  TooManyApiKeys: There is no room for more keys.
  ScopeMissing: The key does not have permission to do this.
refusal_detail:
  TooManyApiKeys: "Remove one of them first. The limit is {most}."
sent_message:
  api_key_created_staff: New API key for the utility
  api_key_expiring_staff: The utility's API key expires soon
