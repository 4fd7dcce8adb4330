stored_files:
  title: Filer
  lead: Hver natt sammenlignes fillageret med dokumentene i sakene. Hver fil leses på nytt minst hver {nights}. natt.
  compared: Sist sammenlignet {when}
  never: Ikke sammenlignet ennå
  none: Ingen filer mangler, og ingen er skadet.
  restore: Noen filer må hentes fra sikkerhetskopien
  restore_words: Legg filene tilbake i lageret. Neste natt leses de på nytt, og de som er hele, forsvinner fra listen.
  document: Dokument
  fault: Feil
  since: Oppdaget
  kind:
    missing: Mangler
    damaged: Skadet
  unsent:
    one: 1 fil til har en slik feil. Den er lastet opp, men ikke sendt.
    other: '{count} filer til har en slik feil. De er lastet opp, men ikke sendt.'
  unclaimed:
    one: 1 fil i lageret hører ikke til noe dokument. Den slettes 30 dager etter at den ble oppdaget.
    other: '{count} filer i lageret hører ikke til noe dokument. De slettes 30 dager etter at de ble oppdaget.'
  to_move:
    one: 1 fil ({size}) skal fortsatt flyttes til det nye lageret.
    other: '{count} filer ({size}) skal fortsatt flyttes til det nye lageret.'
  moved: Alle filer er flyttet til det nye lageret.
