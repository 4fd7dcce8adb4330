subscription:
  title: Få varsel om vatnet
  lead: Få SMS eller e-post når vatnet blir stengt eller må kokast der du bur. Det er gratis.
  search: Adresse
  search_help: Skriv gate og husnummer.
  find: Finn adressa
  choose: Vel adresse
  more: Manglar adressa di? Søk med husnummer.
  not_found: Vi finn ikkje adressa. Sjekk skrivemåten, og prøv igjen.
  outside: Adressa ligg utanfor området vårt.
  unavailable: Adresseregisteret svarar ikkje. Prøv igjen om litt.
  recipient: Mobilnummer eller e-post
  recipient_help: Vi sender ein kode eller ei lenkje som du stadfestar med.
  stored: Vi lagrar adressa og nummeret eller e-posten til du melder deg av, og bruker dei berre til varsla.
  privacy: Les om personvern
  send: Meld meg på
  code_title: Skriv koden frå SMS-en
  code_words: Koden gjeld i ti minutt. Kjem han ikkje, går du tilbake og melder deg på igjen.
  code: Kode
  mailed: Sjekk e-posten din
  mailed_words: Stadfest med lenkja i e-posten innan eit døgn.
  confirm_title: Vil du ha varsel om vatnet?
  confirm: Stadfest
  confirmed: Du er påmeld
  confirmed_words: Vi seier frå når ei driftsmelding gjeld adressa. Kvart varsel har ei lenkje for å melde seg av.
  end_title: Vil du melde deg av?
  end_words: Varsla stoppar for alle adressene du følgjer med dette nummeret eller denne e-posten.
  end: Meld meg av
  ended: Du er meld av
  ended_words: Vi har sletta påmeldinga og sender ikkje fleire varsel.
  reach: "Innbyggjarar som får varsel: {number}"
  sending_time: "Utsendinga tek om lag {minutes} min."
  not_offered: Ingen innbyggjarar får SMS eller e-post, sidan adressevarsel ikkje er slått på. Dei det gjeld, må varslast på annan måte.
  no_area: Ingen innbyggjarar får varsel før området er teikna på kartet.
