redaction:
  title: Sladd dokumentet
  lead: Du lager en ny PDF med bilder av sidene. Det du sladder, finnes ikke i den. Originalen endres ikke.
  for_firms: Foretakene ser den nyeste sladdede utgaven.
  not_for_firms: Foretakene ser ikke den sladdede utgaven. Den brukes i svar på innsynskrav.
  save_copy: Lagre sladdet utgave
  phrases: Tekst som skal fjernes
  phrases_help: Ett navn, nummer eller uttrykk på hver linje. Tekst i bilder og skannede sider blir ikke funnet, så les utkastet før du lagrer.
  drag: Dra med musen over det som skal fjernes. Fjern avkrysningen for å angre.
  page: Side {number}
  whole_page: Fjern hele siden
  area: Område
  preview: Last ned utkast
  save: Lagre og vis for foretakene
  search: Vis treff
  found: "Treff som blir sladdet: {number}"
  review: Ingenting er lagret ennå. Se over treffene, som er rammet inn på sidene, og lagre.
  no_matches: Ingen treff. Sjekk stavemåten, eller fjern linjen og merk området.
  near: Lignende ord som ikke blir sladdet
  near_words: Skal et av dem bort, skriver du det på en egen linje og viser treffene igjen.
  pages_without_text: Sider uten søkbar tekst
  pages_with_pictures: Sider med bilder som du må se over selv
  no_text: Portalen kan ikke søke i innholdet på denne siden. Les den selv, og merk det som skal fjernes.
refusal:
  NotRedactable: Bare PDF-er på inntil 100 sider som portalen kan vise, kan sladdes her. Sladd filen i et annet program, og last den opp.
field:
  nothing_to_redact: Skriv en tekst eller merk et område som skal fjernes.
  phrase_not_found: En av tekstene finnes ikke i dokumentet. Sjekk stavemåten, eller merk området.
  too_many_matches: Tekstene gir for mange treff til at de kan vises. Bruk lengre tekster, eller fjern hele sider.
field_detail:
  phrase_not_found: Teksten på linje {line} finnes ikke i dokumentet. Sjekk stavemåten, eller merk området.
