redaction:
  title: Sladd dokumentet
  lead: Du lagar ein ny PDF med bilete av sidene. Det du sladdar, finst ikkje i han. Originalen blir ikkje endra.
  for_firms: Føretaka ser den nyaste sladda utgåva.
  not_for_firms: Føretaka ser ikkje den sladda utgåva. Ho blir brukt i svar på innsynskrav.
  save_copy: Lagre sladda utgåve
  phrases: Tekst som skal fjernast
  phrases_help: Eitt namn, nummer eller uttrykk på kvar linje. Tekst i bilete og skanna sider blir ikkje funnen, så les utkastet før du lagrar.
  drag: Dra med musa over det som skal fjernast. Fjern avkryssinga for å angre.
  page: Side {number}
  whole_page: Fjern heile sida
  area: Område
  preview: Last ned utkast
  save: Lagre og vis for føretaka
  search: Vis treff
  found: "Treff som blir sladda: {number}"
  review: Ingenting er lagra enno. Sjå over treffa, som er ramma inn på sidene, og lagre.
  no_matches: Ingen treff. Sjekk stavemåten, eller fjern linja og merk området.
  near: Liknande ord som ikkje blir sladda
  near_words: Skal eitt av dei bort, skriv du det på ei eiga linje og viser treffa igjen.
  pages_without_text: Sider utan søkbar tekst
  pages_with_pictures: Sider med bilete som du må sjå over sjølv
  no_text: Portalen kan ikkje søkje i innhaldet på denne sida. Les henne sjølv, og merk det som skal fjernast.
refusal:
  NotRedactable: Berre PDF-ar på inntil 100 sider som portalen kan vise, kan sladdast her. Sladd fila i eit anna program, og last henne opp.
field:
  nothing_to_redact: Skriv ein tekst eller merk eit område som skal fjernast.
  phrase_not_found: Ein av tekstane finst ikkje i dokumentet. Sjekk stavemåten, eller merk området.
  too_many_matches: Tekstane gir for mange treff til at dei kan visast. Bruk lengre tekstar, eller fjern heile sider.
field_detail:
  phrase_not_found: Teksten på linje {line} finst ikkje i dokumentet. Sjekk stavemåten, eller merk området.
