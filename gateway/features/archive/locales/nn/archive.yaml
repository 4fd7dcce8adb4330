archive:
  title: Arkiv
  since: Journalpostar frå og med {day} blir sende til arkivet.
  'off': Ingenting blir sendt til arkivet før det er valt ein første dag.
  attention: Må følgjast opp
  none: Ingenting er avvist eller har venta lenge på svar.
  to_resolve: Ikkje kome i arkivet
  queued: Lagd i kø {when}
  change_queued: Endring lagd i kø {when}
  unanswered: Arkivet har ikkje kvittert. Portalen sender på nytt av seg sjølv.
  detail: Feilmelding
  resend: Send på nytt
  resend_all: Send alle på nytt
  number: Nummer i arkivet
  case_number: Saksnummer i arkivet
  filed_by: Arkivert manuelt av {name}
  change: Siste endring
  state:
    waiting: I kø
    sent: Ventar på kvittering
    refused: Avvist
    filed: Arkivert
  cause:
    unavailable: Portalen får ikkje sendt til arkivet no, og prøver igjen av seg sjølv. Kontakt den som driftar portalen om det varer.
    credentials: Fiks godtek ikkje sertifikatet eller passordet til portalen. Be den som driftar portalen om å rette det, og send på nytt.
    recipient: Kontoen eller mappa til arkivet finst ikkje, eller tek ikkje imot frå portalen. Sjekk oppsettet, og send på nytt.
    too_large: Fila er for stor til å sendast. Last henne ned, og arkiver henne manuelt.
    rejected: Fiks avviste meldinga før ho nådde arkivet.
    invalid: Arkivet godtek ikkje innhaldet i meldinga. Rett oppsettet eller journalposten, og send på nytt.
    not_found: Arkivet finn ikkje saka eller journalposten som meldinga gjeld.
    server_error: Arkivet fekk ein intern feil. Kontakt arkivleverandøren, og send på nytt.
    folder_failed: Arkivet kunne ikkje opprette saksmappa. Sjekk arkivdel, eining og klasse i oppsettet, og send på nytt.
    entry_failed: Arkivet kunne ikkje opprette journalposten. Sjekk at saka er open i arkivet, og send på nytt.
    unreadable_reply: Portalen kunne ikkje lese kvitteringa frå arkivet. Send på nytt for å få ei ny.
    file_missing: Fila manglar eller er skadd i lageret til portalen. Be den som driftar portalen om å hente henne frå ein tryggingskopi, og send på nytt.
    withdrawn: Det er funne virus i fila etter at ho vart journalført. Fjern henne frå arkivet om ho er der.
    end_date_removed: Skjerminga har ikkje lenger ein sluttdato, men portalen kan ikkje fjerne datoen i arkivet. Fjern han der.
    changed_after_manual: Journalposten er retta eller har fått endra skjerming etter at han vart arkivert manuelt. Gjer same endringa i arkivet.
    no_receipt: Arkivet har ikkje kvittert etter tre sendingar. Spør arkivleverandøren om arkivet tek imot, og send på nytt.
  manual:
    title: Arkivert manuelt
    lead: Stadfest at du har ordna journalposten i arkivet sjølv. Portalen sender han ikkje igjen.
    lead_change: Journalposten er i arkivet. Stadfest at du har gjort den siste endringa der sjølv.
    may_arrive: Meldinga kan alt vere på veg. Sjå etter journalposten i arkivet før du registrerer han, så han ikkje blir arkivert to gonger.
    number_help: Saksnummeret, gjerne med dokumentnummer. Til dømes 2026/4711-3.
    submit: Stadfest
  settings:
    title: Oppsett av arkivering
    by_folder: Portalen legg Fiks Arkiv-meldingar i ei mappe som arkivet les.
    by_fiks_io: Portalen sender Fiks Arkiv-meldingar over Fiks IO.
    since: Første dag
    since_help: Alt som er journalført frå og med denne dagen, blir sendt. Vel ein dag etter det de har arkivert manuelt. Tomt felt stansar sendinga.
    recipient: Kontoen til arkivet i Fiks IO
    recipient_help: Konto-ID frå Fiks Protokoll. Trengst berre når portalen sender over Fiks IO.
    placement: Nye saksmapper
    placement_help: Skriv verdiane slik dei står i arkivet. Tomme felt gir standardverdiane til arkivet.
    archive_part: Arkivdel
    unit: Administrativ eining
    classification_system: Klassifikasjonssystem
    class_id: Klasse (arkivkode)
    no_migration: Fiks IO er ikkje meint for flytting av store mengder data. Ein dag langt tilbake sender alle journalpostar sidan då, òg frå importerte saker. Be heller den som driftar portalen om ein eksport av dei gamle sakene.
    municipalities: Kommunar med eige arkiv
    municipalities_help: Ei ny sak går til kommunen der den første eigedomen ligg. Saker som alt er sende, blir i same arkiv. Tøm felta for å fjerne ein kommune.
    municipality: Kommune {number}
    add_municipality: Legg til ein kommune
refusal:
  AlreadyFiled: Journalposten er alt arkivert.
  NotQueued: Dette dokumentet står ikkje i køen til arkivet.
  NotSendable: Denne endringa kan ikkje sendast. Gjer henne i arkivet, og vel «Arkivert manuelt».
field:
  not_an_archive_number: Skriv nummeret som 2026/4711 eller 2026/4711-3.
  not_an_account_id: Ein konto-ID har 36 teikn, med fire bindestrekar.
  not_in_practice: Ei øving sender ingenting til arkivet. La feltet stå tomt.
  municipality_twice: Kommunen står der frå før.
ready:
  point:
    archive: Arkiv
  help:
    archive: Vel ein første dag for arkiveringa, og følg opp det arkivet har avvist.
trail:
  kind:
    archive: Arkiv
  did:
    archive_configured: Oppsett av arkivering endra
    archive_resent: Sendt til arkivet på nytt
    archive_all_resent: Alle ubesvarte og avviste sende til arkivet på nytt
    archive_filed_by_hand: Arkivert manuelt
    archive_exported: Alle saker eksporterte
audit:
  fact:
    archive_number: Nummer i arkivet
    archive_account: Kontoen til arkivet
    archive_part: Arkivdel
    archive_unit: Administrativ eining
    classification_system: Klassifikasjonssystem
    class_id: Klasse
