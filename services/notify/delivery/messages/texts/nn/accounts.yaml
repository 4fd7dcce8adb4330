factor:
  totp_added: Ein app for kodar vart lagd til som innloggingsmåte.
  totp_removed: Appen for kodar vart fjerna som innloggingsmåte.
  passkey_added: Passnøkkelen «{name}» vart lagd til.
  passkey_removed: Passnøkkelen «{name}» vart fjerna.
  ansattporten_linked: Ansattporten vart lagd til som innloggingsmåte.
  ansattporten_unlinked: Ansattporten vart fjerna som innloggingsmåte.
  recovery_codes_made: Det vart laga nye gjenopprettingskodar. Dei gamle gjeld ikkje lenger.
device:
  unknown: ukjend eining
