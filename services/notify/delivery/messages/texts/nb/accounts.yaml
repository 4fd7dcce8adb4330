factor:
  totp_added: En app for koder ble lagt til som innloggingsmåte.
  totp_removed: Appen for koder ble fjernet som innloggingsmåte.
  passkey_added: Passnøkkelen «{name}» ble lagt til.
  passkey_removed: Passnøkkelen «{name}» ble fjernet.
  ansattporten_linked: Ansattporten ble lagt til som innloggingsmåte.
  ansattporten_unlinked: Ansattporten ble fjernet som innloggingsmåte.
  recovery_codes_made: Det ble laget nye gjenopprettingskoder. De gamle gjelder ikke lenger.
device:
  unknown: ukjent enhet
