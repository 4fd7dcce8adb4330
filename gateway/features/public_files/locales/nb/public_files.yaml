# Pictures and attachments on published pages.
public_files:
  title: Bilder og vedlegg
  back: Tilbake til teksten
  add_picture: Legg til bilde
  add_attachment: Legg til vedlegg
  change: Endre teksten
  save: Lagre
  file_picture: Bilde
  file_attachment: Fil (PDF)
  alt: Alternativ tekst
  alt_help: Hva bildet viser, for dem som ikke ser det.
  caption: Bildetekst
  name: Navn på vedlegget
  credit: Foto
  credit_help: Hvem som har tatt eller laget bildet.
  remove: Fjern filen
  remove_words: Filen slettes, også fra en side som er publisert.
  by: "Foto: {name}"
  attachments: Vedlegg
