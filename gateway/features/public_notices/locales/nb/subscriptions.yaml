subscription:
  title: Få varsel om vannet
  lead: Få SMS eller e-post når vannet stenges eller må kokes der du bor. Det er gratis.
  search: Adresse
  search_help: Skriv gate og husnummer.
  find: Finn adressen
  choose: Velg adresse
  more: Mangler adressen din? Søk med husnummer.
  not_found: Vi finner ikke adressen. Sjekk skrivemåten, og prøv igjen.
  outside: Adressen ligger utenfor området vårt.
  unavailable: Adresseregisteret svarer ikke. Prøv igjen om litt.
  recipient: Mobilnummer eller e-post
  recipient_help: Vi sender en kode eller en lenke som du bekrefter med.
  stored: Vi lagrer adressen og nummeret eller e-posten til du melder deg av, og bruker dem bare til varslene.
  privacy: Les om personvern
  send: Meld meg på
  code_title: Skriv koden fra SMS-en
  code_words: Koden gjelder i ti minutter. Kommer den ikke, går du tilbake og melder deg på igjen.
  code: Kode
  mailed: Sjekk e-posten din
  mailed_words: Bekreft med lenken i e-posten innen et døgn.
  confirm_title: Vil du ha varsel om vannet?
  confirm: Bekreft
  confirmed: Du er påmeldt
  confirmed_words: Vi sier fra når en driftsmelding gjelder adressen. Hvert varsel har en lenke for å melde seg av.
  end_title: Vil du melde deg av?
  end_words: Varslene stopper for alle adressene du følger med dette nummeret eller denne e-posten.
  end: Meld meg av
  ended: Du er meldt av
  ended_words: Vi har slettet påmeldingen og sender ikke flere varsler.
  reach: "Innbyggere som får varsel: {number}"
  sending_time: "Utsendingen tar omtrent {minutes} min."
  not_offered: Ingen innbyggere får SMS eller e-post, siden adressevarsel ikke er slått på. De berørte må varsles på annen måte.
  no_area: Ingen innbyggere får varsel før området er tegnet på kartet.
