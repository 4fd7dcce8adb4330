factor:
  totp_added: An authenticator app was added as a login method.
  totp_removed: The authenticator app was removed as a login method.
  passkey_added: The passkey “{name}” was added.
  passkey_removed: The passkey “{name}” was removed.
  ansattporten_linked: Ansattporten was added as a login method.
  ansattporten_unlinked: Ansattporten was removed as a login method.
  recovery_codes_made: New recovery codes were generated. The old ones no longer work.
device:
  unknown: unknown device
