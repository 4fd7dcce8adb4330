common:
  invalid_setting: "Innstillinga {setting} er ugyldig: {reason}. Rett henne."
  invalid_json: Innstillinga {setting} er ikkje gyldig JSON. Skriv henne på éi linje.
  crashed: Kontrollen kunne ikkje fullførast ({error}). Sjekk innstillingane og loggen til tenesta.
  timed_out: Kontrollen vart ikkje ferdig på {seconds} sekund. Sjekk adressa til serveren og brannmuren.
state:
  ok: ok
  warning: åtvaring
  failed: FEIL
  skipped: utelaten
report:
  summary: "I orden: {ok}. Åtvaringar: {warning}. Feil: {failed}. Utelatne: {skipped}."
  not_stored: Resultatet kunne ikkje lagrast for sjekklista i portalen ({error}). Sjekk OBJECT_STORE.
