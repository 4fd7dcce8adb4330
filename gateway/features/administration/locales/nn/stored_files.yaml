stored_files:
  title: Filer
  lead: Kvar natt blir fillageret samanlikna med dokumenta i sakene. Kvar fil blir lesen på nytt minst kvar {nights}. natt.
  compared: Sist samanlikna {when}
  never: Ikkje samanlikna enno
  none: Ingen filer manglar, og ingen er skadde.
  restore: Nokre filer må hentast frå tryggingskopien
  restore_words: Legg filene tilbake i lageret. Neste natt blir dei lesne på nytt, og dei som er heile, forsvinn frå lista.
  document: Dokument
  fault: Feil
  since: Oppdaga
  kind:
    missing: Manglar
    damaged: Skadd
  unsent:
    one: 1 fil til har ein slik feil. Ho er lasta opp, men ikkje send.
    other: '{count} filer til har ein slik feil. Dei er lasta opp, men ikkje sende.'
  unclaimed:
    one: 1 fil i lageret høyrer ikkje til noko dokument. Ho blir sletta 30 dagar etter at ho vart oppdaga.
    other: '{count} filer i lageret høyrer ikkje til noko dokument. Dei blir sletta 30 dagar etter at dei vart oppdaga.'
  to_move:
    one: 1 fil ({size}) skal framleis flyttast til det nye lageret.
    other: '{count} filer ({size}) skal framleis flyttast til det nye lageret.'
  moved: Alle filer er flytta til det nye lageret.
