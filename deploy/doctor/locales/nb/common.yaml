common:
  invalid_setting: "Innstillingen {setting} er ugyldig: {reason}. Rett den."
  invalid_json: Innstillingen {setting} er ikke gyldig JSON. Skriv den på én linje.
  crashed: Kontrollen kunne ikke fullføres ({error}). Sjekk innstillingene og loggen til tjenesten.
  timed_out: Kontrollen ble ikke ferdig på {seconds} sekunder. Sjekk adressen til serveren og brannmuren.
state:
  ok: ok
  warning: advarsel
  failed: FEIL
  skipped: utelatt
report:
  summary: "I orden: {ok}. Advarsler: {warning}. Feil: {failed}. Utelatt: {skipped}."
  not_stored: Resultatet kunne ikke lagres for sjekklisten i portalen ({error}). Sjekk OBJECT_STORE.
