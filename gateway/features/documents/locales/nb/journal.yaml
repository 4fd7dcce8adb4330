journal:
  redacted: Sladdet
  opened: Åpnet av foretaket {when}
  unopened: Ikke åpnet av foretaket
  reminded: Ikke åpnet, nytt varsel {when}
  redact: Vis en sladdet utgave i stedet
  redact_words: Foretakene ser den sladdede filen der det skjermede dokumentet ville stått, med samme dokumentnummer. En ny utgave tar plassen til den forrige. Oppheves skjermingen, ser de dokumentet selv.
  redact_title: Tittel på den sladdede utgaven
  redact_title_help: Den som får utgaven, kan også se filnavnet.
  shown_instead: 'Foretakene ser i stedet:'
  text_left: Se hvilken tekst som er igjen i filen
  add: Legg til dokument
  put: Legg i saken
  cancel: Avbryt
  open: Om dokumentet
  about: Om dokumentet
  number: Dokumentnummer
  what: Hva slags dokument?
  type:
    I: Inngående
    U: Utgående
    N: Internt, skal følges opp
    X: Internt
  type_help:
    I: Kom på papir eller e-post. Foretak i saken ser det når filen er kontrollert.
    U: Et foretak ser det når filen er kontrollert, og får e-post. Til en privatperson må det sendes i posten.
    N: Bare ansatte ser det. Står til oppfølging til noen har gjort det som trengs.
    X: Bare ansatte ser det.
  title: Tittel
  title_help: Skriv hva dokumentet er, så den som leser journalen, forstår det.
  dated_on: Dokumentets dato
  file: Fil
  file_help: Kontrolleres på samme måte som foretakenes filer.
  by: Registrert av
  download: Last ned
  follow_up: Oppfølging
  waits: Til oppfølging
  followed_up: Fulgt opp
  followed_up_by: Fulgt opp av {name}, {when}
  settle: Merk som fulgt opp
  shield: Skjerm dokumentet
  scope: Hvem skal det skjermes for?
  scope_of:
    party: Foretakene og offentligheten
    public: Bare offentligheten
  scope_help:
    party: Foretakene i saken ser verken tittel eller fil.
    public: Foretakene ser dokumentet som før, og ser ikke at det er skjermet.
  public_correspondent: Vis avsender eller mottaker offentlig
  public_correspondent_yes: Ja, navnet kan stå i offentlig journal
  protects_more: Andre navn og kontaktopplysninger som skal skjules
  protects_known: "Portalen skjuler selv: {names}."
  protects_help: Ett på hver linje, for eksempel et etternavn alene eller et telefonnummer. De skjules i hele saken og i saker som hører til.
  not_in_force: Gjelder ikke ennå
  not_in_force_words: Skjermingen er lagret, men gjelder ikke ennå. Dokumentet er sperret, men tekst og navn kan fortsatt vises på sakssiden, i saker som hører til, og i e-post. Du får e-post når den gjelder.
  shielded_public: Unntatt offentlighet
  kept_public: Skjermet for offentligheten
  applicant_only: Bare for ett foretak
  kept_others: Skjermet for offentligheten og andre foretak enn avsenderen eller mottakeren
  redacted_copy: 'Sladdet utgave:'
  letters: Dokumenter som gjengir innholdet eller filnavnet
  letters_help: De du krysser av for, skjermes også, fram til skjermingen oppheves. Søkeren beholder vedtaket, og brev og beskjeder som bare siterer.
  shield_at_once: Skjerm med en gang
  shielded: Skjermet
  kept: Skjermet for foretakene
  basis: Hjemmel
  basis_help: Foretak er part i saken. Det de kan nektes innsyn i, følger av forvaltningsloven §[party_access].
  basis_choose: Velg hjemmel
  basis_none: Ikke skjermet
  reason: Begrunnelse
  reason_help: Vises for ansatte og står i loggen.
  ends_on: Skjermes til og med
  ends_on_help: Uten dato gjelder skjermingen til noen opphever den.
  no_end: Uten sluttdato
  public_title: Offentlig tittel
  public_title_help: Tittelen med skjermede ord tatt ut, til offentlig journal og svar på innsynskrav.
  change: Endre skjermingen
  save: Lagre
  lift: Opphev skjermingen
  lift_reason: Hvorfor oppheves den?
  lift_help: Dokumentet er ikke lenger skjermet for noen. Det gjelder også brevene som ble skjermet sammen med det.
  gaps: Numre som mangler i rekken, er dokumenter foretaket ikke har innsyn i, eller filer som ikke er ferdig kontrollert.
  withheld_answers: Vannverket har skjermet noen av svarene, så de vises ikke her.
timeline:
  publish_document: Dokument lagt i saken
documents:
  internal: Internt
refusal:
  TooMuchForOnePdf: Dokumentene får ikke plass i én PDF. Last dem ned som ZIP.
  NotShielded: Dokumentet er ikke skjermet.
  NothingToFollowUp: Dokumentet venter ikke på oppfølging.
field:
  sent_to_firm: Foretaket har fått dokumentet, og kan ikke åpne det lenger hvis du skjermer det. Kryss av for å skjerme det likevel.
  names_protected: "Dette nevner en skjermet person: «{text}». Navnet skjules for dem det er skjermet for, og dokumenter med navnet skjermes. Søkeren får likevel lese vedtaket sitt."
  replaces_redacted: "Denne utgaven erstatter «{title}». Det som var sladdet der, blir synlig hvis du ikke har sladdet det her også."
  quotes_shielded: "Dette gjentar skjermet tekst: «{text}». Mottakeren får lese det. For andre blir det skjermet slik originalen er."
sent_message:
  shielding_in_force: Skjermingen gjelder nå
