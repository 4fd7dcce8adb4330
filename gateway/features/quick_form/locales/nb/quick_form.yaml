quick:
  take: Ta bilde
  retake: Ta nytt bilde
  reading: Leter etter strekkode …
  read: Lest fra strekkoden. Sjekk at nummeret stemmer.
  not_read: Fant ingen strekkode med serienummer. Skriv nummeret.
  differs: Strekkoden viser {number}. Sjekk nummeret.
  no_photo: Ta minst ett bilde.
  also: Dette melder du også
  change: Endre
  confirm: "{value} stemmer"
  found_later: Uten dekning holder det med adressen eller posisjonen. Vi finner eiendommen når saken sendes.
  send: Send inn
  wizard: Fortsett i hele skjemaet
  link: "{title} på én side"
  sending: Sender …
  queued: Lagret på telefonen
  queued_words: Saken er ikke sendt ennå. Den sendes av seg selv når du har dekning og portalen er åpen.
  another: Fyll ut en ny
  to_start: Til startsiden
  restored: Vi har hentet fram det du fylte ut sist.
  start_over: Begynn på nytt
  unreachable: Vi fikk ikke kontakt. Det du har fylt ut, står her. Prøv igjen når du har dekning.
  not_stored: Telefonen har ikke plass til å lagre skjemaet. Ikke lukk siden før det er sendt.
  not_sent: Saken er ikke sendt
  bar_queued: sendes når du har dekning.
  bar_login: sendes når du har logget inn.
  bar_refused: ble ikke sendt.
  bar_fix: Rett og send
  bar_sent: er sendt.
  bar_receipt: Se kvitteringen
  bar_close: Lukk
  several: "Bildet har flere strekkoder: {numbers}. Skriv det riktige nummeret."
refusal:
  QuestionsChanged: Skjemaet er endret etter at du åpnet det. Se over svarene, og send på nytt.
field:
  question_changed: Spørsmålet er endret. Svar på nytt.
