# Pictures and attachments on published pages.
public_files:
  title: Bilete og vedlegg
  back: Tilbake til teksten
  add_picture: Legg til bilete
  add_attachment: Legg til vedlegg
  change: Endre teksten
  save: Lagre
  file_picture: Bilete
  file_attachment: Fil (PDF)
  alt: Alternativ tekst
  alt_help: Kva biletet viser, for dei som ikkje ser det.
  caption: Bilettekst
  name: Namn på vedlegget
  credit: Foto
  credit_help: Kven som har teke eller laga biletet.
  remove: Fjern fila
  remove_words: Fila blir sletta, også frå ei side som er publisert.
  by: "Foto: {name}"
  attachments: Vedlegg
