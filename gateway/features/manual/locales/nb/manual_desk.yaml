# Editing the user manual.
manual_desk:
  title: Hjelpesider
  place: Det folk leser når de trenger hjelp, og det de ikke fant.
  lead: Portalen har en tekst for alt. Du kan skrive dine egne i stedet, eller legge til flere.
  new: Ny side
  change: Endre denne siden
  own: Egen tekst
  shipped: Portalens egen tekst
  outdated: Portalens tekst er endret
  outdated_words: Portalens egen tekst er endret siden dere skrev deres. Sammenlign med den nederst på siden, og lagre når deres stemmer.
  questions: Spørsmål uten svar
  questions_lead: Dette har folk søkt etter uten å finne det. Vi vet ikke hvem.
  no_questions: Ingen spørsmål venter på svar.
  times:
    one: Én gang
    other: '{count} ganger'
  answer: Skriv et svar
  settle: Ta bort
  asked: 'Noen søkte etter «{words}». Når du lagrer, finner de denne siden.'
  asked_as: Søkeord
  asked_as_help: Andre ord folk kan bruke når de leter etter dette.
  where: Hvor skal siden stå?
  save: Lagre for alle
  see: Se siden
  files_later: Vedlegg kan du legge til når du har lagret din egen tekst.
  preview_words: Slik blir siden. Ingenting er lagret.
  versions: Tidligere versjoner
  earlier: Dette er teksten fra {when}. Lagre for å ta den i bruk igjen.
  dropped: Gikk tilbake til portalens tekst
  drop: Gå tilbake til portalens tekst
  drop_words: Leserne får portalens egen tekst. Det du har skrevet, finner du igjen under tidligere versjoner.
  remove: Fjern siden
  remove_words: Siden blir borte for leserne.
  drop_yes: Ja, gjør det
refusal:
  ManualChapterNotFound: Vi finner ikke deres egen tekst.
trail:
  kind:
    manual: Hjelpeside
  did:
    manual_changed: Hjelpeside endret
    manual_question_settled: Spørsmål om portalen avklart
