common:
  invalid_setting: "The setting {setting} is invalid: {reason}. Correct it."
  invalid_json: The setting {setting} is not valid JSON. Write it on one line.
  crashed: The check could not be completed ({error}). Check its settings and the service's log.
  timed_out: The check did not finish within {seconds} seconds. Check the server's address and the firewall.
state:
  ok: ok
  warning: warning
  failed: FAILED
  skipped: skipped
report:
  summary: "Passed: {ok}. Warnings: {warning}. Failed: {failed}. Skipped: {skipped}."
  not_stored: The results could not be stored for the readiness page ({error}). Check OBJECT_STORE.
