webhooks:
  title: Webhooks
  lead: The portal can notify your own software as soon as a case changes.
  receivers: Receivers
  none: No webhooks have been set up.
  removed: The webhook has been deleted.
  new: Add a webhook
  name: Name
  name_help: For example the name of the receiving software.
  url: Address
  url_help: The software's developer gives you this. It must begin with https:// and be reachable from the internet.
  create: Add
  secret_of: Signing secret for {name}
  secret: Signing secret
  copy_now: Copy the secret now. It is shown only this once. The software uses it to check that messages come from the portal.
  continue: Go to the webhook
  active: Active
  failing: Failing
  stopped: Paused
  pending: "Messages waiting: {number}"
  only: "Sends only: {types}"
  queued: Changes are stored for 35 days and are sent when you resume it.
  failing_since: Sending has failed since {when}. The portal retries for three days.
  test: Send a test
  retry: Retry now
  pause: Pause
  resume: Resume
  renew: Renew for one year
  expires: Valid until {when}.
  more: Replace the secret or delete
  rotate: Create a new signing secret
  rotate_help: The old signing secret works for another 24 hours, so that the software has time to switch.
  delete: Delete the webhook
  delete_help: Deleting also removes the log and any waiting messages. It cannot be undone.
  log: Delivery log
  refresh: Refresh the log
  nothing_sent: Nothing has been sent yet.
  attempts: "{number} attempts"
  answered: The receiver answered HTTP {status} after {time} ms.
  next_attempt: The next attempt is at {when}.
  replay: Send again
  older: Older messages
  state:
    pending: Waiting
    delivered: Delivered
    failed: Not delivered
  done:
    test: The test is being sent. Refresh the log to see the answer.
    pause: The webhook is paused.
    resume: The webhook is active. Waiting messages are being sent now.
    replay: The message is queued again.
  why:
    by_owner: You have paused the webhook.
    failing: The webhook was paused because sending failed for three days.
    gone: The webhook was paused because the receiver asked for it (HTTP 410).
    key_revoked: The webhook was paused because the API key that set it up was removed.
    expired: The webhook is paused because it has not been renewed for a year.
  failure:
    target_not_allowed: The address points to an internal network and was not contacted.
    name_not_found: The name in the address was not found in DNS.
    connection_failed: The receiver could not be reached.
    tls_failed: The receiver's certificate or encryption was not accepted.
    timeout: The receiver did not answer within 15 seconds.
    bad_response: The receiver gave no valid HTTP response.
    secret_unreadable: The portal cannot read the signing secret. Create a new one.
field:
  webhook_url_invalid: Enter the whole address in ASCII, without spaces, for example https://orders.example/portal.
  webhook_url_credentials: The address cannot contain a user name or password.
  webhook_url_not_https: The address must begin with https:// and use the standard port 443. The portal's operator can allow other addresses.
  webhook_url_not_public: The address must be reachable from the internet. The portal's operator must first allow an internal address.
  webhook_type_unknown: One of the change types does not exist.
  webhook_replay_which: Give either one delivery or a time to send from.
refusal:
  WebhookNotFound: We cannot find the webhook.
  WebhookDeliveryNotFound: We cannot find the message in the log.
  WebhookPaused: The webhook is paused. Resume it first.
  TooManyWebhooks: There is no room for more webhooks.
  WebhookFirmNotApproved: Webhooks work only while the firm is approved.
  WebhookInPractice: Nothing is sent from practice, so you cannot add a webhook here.
refusal_detail:
  TooManyWebhooks: Delete one of them first. The limit is {most}.
sent_message:
  webhook_stopped: The firm's webhook has stopped
  webhook_stopped_staff: The utility's webhook has stopped
  webhook_secret_issued: New webhook or signing secret at the firm
  webhook_secret_issued_staff: New webhook or signing secret at the utility
  webhook_expiring: A webhook expires soon at the firm
  webhook_expiring_staff: A webhook expires soon at the utility
