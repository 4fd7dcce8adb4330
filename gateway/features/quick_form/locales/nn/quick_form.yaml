quick:
  take: Ta bilete
  retake: Ta nytt bilete
  reading: Leitar etter strekkode …
  read: Lese frå strekkoden. Sjekk at nummeret stemmer.
  not_read: Fann ingen strekkode med serienummer. Skriv nummeret.
  differs: Strekkoden viser {number}. Sjekk nummeret.
  no_photo: Ta minst eitt bilete.
  also: Dette melder du òg
  change: Endre
  confirm: "{value} stemmer"
  found_later: Utan dekning held det med adressa eller posisjonen. Vi finn eigedomen når saka blir send.
  send: Send inn
  wizard: Hald fram i heile skjemaet
  link: "{title} på éi side"
  sending: Sender …
  queued: Lagra på telefonen
  queued_words: Saka er ikkje send enno. Ho blir send av seg sjølv når du har dekning og portalen er open.
  another: Fyll ut ei ny
  to_start: Til startsida
  restored: Vi har henta fram det du fylte ut sist.
  start_over: Byrj på nytt
  unreachable: Vi fekk ikkje kontakt. Det du har fylt ut, står her. Prøv igjen når du har dekning.
  not_stored: Telefonen har ikkje plass til å lagre skjemaet. Ikkje lukk sida før det er sendt.
  not_sent: Saka er ikkje send
  bar_queued: blir sendt når du har dekning.
  bar_login: blir sendt når du har logga inn.
  bar_refused: vart ikkje sendt.
  bar_fix: Rett og send
  bar_sent: er sendt.
  bar_receipt: Sjå kvitteringa
  bar_close: Lukk
  several: "Biletet har fleire strekkodar: {numbers}. Skriv det rette nummeret."
refusal:
  QuestionsChanged: Skjemaet er endra etter at du opna det. Sjå over svara, og send på nytt.
field:
  question_changed: Spørsmålet er endra. Svar på nytt.
