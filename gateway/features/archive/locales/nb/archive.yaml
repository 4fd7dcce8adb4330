archive:
  title: Arkiv
  since: Journalposter fra og med {day} sendes til arkivet.
  'off': Ingenting sendes til arkivet før det er valgt en første dag.
  attention: Må følges opp
  none: Ingenting er avvist eller har ventet lenge på svar.
  to_resolve: Ikke kommet i arkivet
  queued: Lagt i kø {when}
  change_queued: Endring lagt i kø {when}
  unanswered: Arkivet har ikke kvittert. Portalen sender på nytt av seg selv.
  detail: Feilmelding
  resend: Send på nytt
  resend_all: Send alle på nytt
  number: Nummer i arkivet
  case_number: Saksnummer i arkivet
  filed_by: Arkivert manuelt av {name}
  change: Siste endring
  state:
    waiting: I kø
    sent: Venter på kvittering
    refused: Avvist
    filed: Arkivert
  cause:
    unavailable: Portalen får ikke sendt til arkivet nå, og prøver igjen av seg selv. Kontakt den som drifter portalen hvis det varer.
    credentials: Fiks godtar ikke portalens sertifikat eller passord. Be den som drifter portalen om å rette det, og send på nytt.
    recipient: Arkivets konto eller mappe finnes ikke, eller tar ikke imot fra portalen. Sjekk oppsettet, og send på nytt.
    too_large: Filen er for stor til å sendes. Last den ned, og arkiver den manuelt.
    rejected: Fiks avviste meldingen før den nådde arkivet.
    invalid: Arkivet godtar ikke innholdet i meldingen. Rett oppsettet eller journalposten, og send på nytt.
    not_found: Arkivet finner ikke saken eller journalposten som meldingen gjelder.
    server_error: Arkivet fikk en intern feil. Kontakt arkivleverandøren, og send på nytt.
    folder_failed: Arkivet kunne ikke opprette saksmappen. Sjekk arkivdel, enhet og klasse i oppsettet, og send på nytt.
    entry_failed: Arkivet kunne ikke opprette journalposten. Sjekk at saken er åpen i arkivet, og send på nytt.
    unreadable_reply: Portalen kunne ikke lese arkivets kvittering. Send på nytt for å få en ny.
    file_missing: Filen mangler eller er skadet i portalens lager. Be den som drifter portalen om å hente den fra en sikkerhetskopi, og send på nytt.
    withdrawn: Det er funnet virus i filen etter at den ble journalført. Fjern den fra arkivet hvis den er der.
    end_date_removed: Skjermingen har ikke lenger en sluttdato, men portalen kan ikke fjerne datoen i arkivet. Fjern den der.
    changed_after_manual: Journalposten er rettet eller har fått endret skjerming etter at den ble arkivert manuelt. Gjør samme endring i arkivet.
    no_receipt: Arkivet har ikke kvittert etter tre sendinger. Spør arkivleverandøren om arkivet tar imot, og send på nytt.
  manual:
    title: Arkivert manuelt
    lead: Bekreft at du har ordnet journalposten i arkivet selv. Portalen sender den ikke igjen.
    lead_change: Journalposten er i arkivet. Bekreft at du har gjort den siste endringen der selv.
    may_arrive: Meldingen kan allerede være på vei. Se etter journalposten i arkivet før du registrerer den, så den ikke blir arkivert to ganger.
    number_help: Saksnummeret, gjerne med dokumentnummer. For eksempel 2026/4711-3.
    submit: Bekreft
  settings:
    title: Oppsett av arkivering
    by_folder: Portalen legger Fiks Arkiv-meldinger i en mappe som arkivet leser.
    by_fiks_io: Portalen sender Fiks Arkiv-meldinger over Fiks IO.
    since: Første dag
    since_help: Alt som er journalført fra og med denne dagen, blir sendt. Velg en dag etter det dere har arkivert manuelt. Tomt felt stanser sendingen.
    recipient: Arkivets konto i Fiks IO
    recipient_help: Konto-ID fra Fiks Protokoll. Trengs bare når portalen sender over Fiks IO.
    placement: Nye saksmapper
    placement_help: Skriv verdiene slik de står i arkivet. Tomme felt gir arkivets standardverdier.
    archive_part: Arkivdel
    unit: Administrativ enhet
    classification_system: Klassifikasjonssystem
    class_id: Klasse (arkivkode)
    no_migration: Fiks IO er ikke ment for flytting av store mengder data. En dag langt tilbake sender alle journalposter siden da, også fra importerte saker. Be heller den som drifter portalen om en eksport av de gamle sakene.
    municipalities: Kommuner med eget arkiv
    municipalities_help: En ny sak går til kommunen der den første eiendommen ligger. Saker som alt er sendt, blir i samme arkiv. Tøm feltene for å fjerne en kommune.
    municipality: Kommune {number}
    add_municipality: Legg til en kommune
refusal:
  AlreadyFiled: Journalposten er allerede arkivert.
  NotQueued: Dette dokumentet står ikke i køen til arkivet.
  NotSendable: Denne endringen kan ikke sendes. Gjør den i arkivet, og velg «Arkivert manuelt».
field:
  not_an_archive_number: Skriv nummeret som 2026/4711 eller 2026/4711-3.
  not_an_account_id: En konto-ID har 36 tegn, med fire bindestreker.
  not_in_practice: En øvelse sender ingenting til arkivet. La feltet stå tomt.
  municipality_twice: Kommunen står der fra før.
ready:
  point:
    archive: Arkiv
  help:
    archive: Velg en første dag for arkiveringen, og følg opp det arkivet har avvist.
trail:
  kind:
    archive: Arkiv
  did:
    archive_configured: Oppsett av arkivering endret
    archive_resent: Sendt til arkivet på nytt
    archive_all_resent: Alle ubesvarte og avviste sendt til arkivet på nytt
    archive_filed_by_hand: Arkivert manuelt
    archive_exported: Alle saker eksportert
audit:
  fact:
    archive_number: Nummer i arkivet
    archive_account: Arkivets konto
    archive_part: Arkivdel
    archive_unit: Administrativ enhet
    classification_system: Klassifikasjonssystem
    class_id: Klasse
