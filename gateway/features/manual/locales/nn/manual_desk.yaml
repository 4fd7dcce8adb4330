# Editing the user manual.
manual_desk:
  title: Hjelpesider
  place: Det folk les når dei treng hjelp, og det dei ikkje fann.
  lead: Portalen har ein tekst for alt. Du kan skrive dine eigne i staden, eller leggje til fleire.
  new: Ny side
  change: Endre denne sida
  own: Eigen tekst
  shipped: Portalen sin eigen tekst
  outdated: Teksten til portalen er endra
  outdated_words: Portalen sin eigen tekst er endra sidan de skreiv dykkar. Samanlikn med han nedst på sida, og lagre når dykkar stemmer.
  questions: Spørsmål utan svar
  questions_lead: Dette har folk søkt etter utan å finne det. Vi veit ikkje kven.
  no_questions: Ingen spørsmål ventar på svar.
  times:
    one: Éin gong
    other: '{count} gonger'
  answer: Skriv eit svar
  settle: Ta bort
  asked: 'Nokon søkte etter «{words}». Når du lagrar, finn dei denne sida.'
  asked_as: Søkjeord
  asked_as_help: Andre ord folk kan bruke når dei leitar etter dette.
  where: Kvar skal sida stå?
  save: Lagre for alle
  see: Sjå sida
  files_later: Vedlegg kan du leggje til når du har lagra din eigen tekst.
  preview_words: Slik blir sida. Ingenting er lagra.
  versions: Tidlegare versjonar
  earlier: Dette er teksten frå {when}. Lagre for å ta han i bruk att.
  dropped: Gjekk tilbake til teksten til portalen
  drop: Gå tilbake til teksten til portalen
  drop_words: Lesarane får portalen sin eigen tekst. Det du har skrive, finn du att under tidlegare versjonar.
  remove: Fjern sida
  remove_words: Sida blir borte for lesarane.
  drop_yes: Ja, gjer det
refusal:
  ManualChapterNotFound: Vi finn ikkje dykkar eigen tekst.
trail:
  kind:
    manual: Hjelpeside
  did:
    manual_changed: Hjelpeside endra
    manual_question_settled: Spørsmål om portalen avklart
