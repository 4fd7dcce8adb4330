journal:
  redacted: Sladda
  opened: Opna av føretaket {when}
  unopened: Ikkje opna av føretaket
  reminded: Ikkje opna, nytt varsel {when}
  redact: Vis ei sladda utgåve i staden
  redact_words: Føretaka ser den sladda fila der det skjerma dokumentet ville stått, med same dokumentnummer. Ei ny utgåve tek plassen til den førre. Blir skjerminga oppheva, ser dei dokumentet sjølv.
  redact_title: Tittel på den sladda utgåva
  redact_title_help: Den som får utgåva, kan òg sjå filnamnet.
  shown_instead: 'Føretaka ser i staden:'
  text_left: Sjå kva tekst som er att i fila
  add: Legg til dokument
  put: Legg i saka
  cancel: Avbryt
  open: Om dokumentet
  about: Om dokumentet
  number: Dokumentnummer
  what: Kva slag dokument?
  type:
    I: Inngåande
    U: Utgåande
    N: Internt, skal følgjast opp
    X: Internt
  type_help:
    I: Kom på papir eller e-post. Føretak i saka ser det når fila er kontrollert.
    U: Eit føretak ser det når fila er kontrollert, og får e-post. Til ein privatperson må det sendast i posten.
    N: Berre tilsette ser det. Står til oppfølging til nokon har gjort det som trengst.
    X: Berre tilsette ser det.
  title: Tittel
  title_help: Skriv kva dokumentet er, så den som les journalen, forstår det.
  dated_on: Datoen på dokumentet
  file: Fil
  file_help: Blir kontrollert på same måte som filene til føretaka.
  by: Registrert av
  download: Last ned
  follow_up: Oppfølging
  waits: Til oppfølging
  followed_up: Følgt opp
  followed_up_by: Følgt opp av {name}, {when}
  settle: Merk som følgt opp
  shield: Skjerm dokumentet
  scope: Kven skal det skjermast for?
  scope_of:
    party: Føretaka og offentlegheita
    public: Berre offentlegheita
  scope_help:
    party: Føretaka i saka ser verken tittel eller fil.
    public: Føretaka ser dokumentet som før, og ser ikkje at det er skjerma.
  public_correspondent: Vis avsendar eller mottakar offentleg
  public_correspondent_yes: Ja, namnet kan stå i offentleg journal
  protects_more: Andre namn og kontaktopplysningar som skal skjulast
  protects_known: "Portalen skjuler sjølv: {names}."
  protects_help: Eitt på kvar linje, til dømes eit etternamn åleine eller eit telefonnummer. Dei blir skjulte i heile saka og i saker som høyrer til.
  not_in_force: Gjeld ikkje enno
  not_in_force_words: Skjerminga er lagra, men gjeld ikkje enno. Dokumentet er sperra, men tekst og namn kan framleis visast på sakssida, i saker som høyrer til, og i e-post. Du får e-post når ho gjeld.
  shielded_public: Unnateke offentlegheit
  kept_public: Skjerma for offentlegheita
  applicant_only: Berre for eitt føretak
  kept_others: Skjerma for offentlegheita og andre føretak enn avsendaren eller mottakaren
  redacted_copy: 'Sladda utgåve:'
  letters: Dokument som gjev att innhaldet eller filnamnet
  letters_help: Dei du kryssar av for, blir òg skjerma, fram til skjerminga blir oppheva. Søkjaren får behalde vedtaket, og brev og beskjedar som berre siterer.
  shield_at_once: Skjerm med ein gong
  shielded: Skjerma
  kept: Skjerma for føretaka
  basis: Heimel
  basis_help: Føretak er part i saka. Det dei kan nektast innsyn i, følgjer av forvaltningslova §[party_access].
  basis_choose: Vel heimel
  basis_none: Ikkje skjerma
  reason: Grunngiving
  reason_help: Blir vist for tilsette og står i loggen.
  ends_on: Skjermast til og med
  ends_on_help: Utan dato gjeld skjerminga til nokon opphevar ho.
  no_end: Utan sluttdato
  public_title: Offentleg tittel
  public_title_help: Tittelen med skjerma ord tekne ut, til offentleg journal og svar på innsynskrav.
  change: Endre skjerminga
  save: Lagre
  lift: Opphev skjerminga
  lift_reason: Kvifor blir ho oppheva?
  lift_help: Dokumentet er ikkje lenger skjerma for nokon. Det gjeld òg breva som vart skjerma saman med det.
  gaps: Nummer som manglar i rekkja, er dokument føretaket ikkje har innsyn i, eller filer som ikkje er ferdig kontrollerte.
  withheld_answers: Vassverket har skjerma nokre av svara, så dei blir ikkje viste her.
timeline:
  publish_document: Dokument lagt i saka
documents:
  internal: Internt
refusal:
  TooMuchForOnePdf: Dokumenta får ikkje plass i éin PDF. Last dei ned som ZIP.
  NotShielded: Dokumentet er ikkje skjerma.
  NothingToFollowUp: Dokumentet ventar ikkje på oppfølging.
field:
  sent_to_firm: Føretaket har fått dokumentet, og kan ikkje opne det lenger om du skjermar det. Kryss av for å skjerme det likevel.
  names_protected: "Dette nemner ein skjerma person: «{text}». Namnet blir skjult for dei det er skjerma for, og dokument med namnet blir skjerma. Søkjaren får likevel lese vedtaket sitt."
  replaces_redacted: "Denne utgåva erstattar «{title}». Det som var sladda der, blir synleg om du ikkje har sladda det her òg."
  quotes_shielded: "Dette gjentek skjerma tekst: «{text}». Mottakaren får lese det. For andre blir det skjerma slik originalen er."
sent_message:
  shielding_in_force: Skjerminga gjeld no
