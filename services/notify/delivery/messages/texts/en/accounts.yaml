factor:
  totp_added: An authenticator app was added as a way to log in.
  totp_removed: The authenticator app was removed as a way to log in.
  passkey_added: The passkey “{name}” was added.
  passkey_removed: The passkey “{name}” was removed.
  recovery_codes_made: New recovery codes were made. The old ones no longer work.
device:
  unknown: unknown device
