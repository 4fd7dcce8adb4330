# The text editor's buttons.
editor:
  tools: Formatering
  heading: Overskrift
  subheading: Underoverskrift
  strong: Feit
  em: Kursiv
  bullets: Punktliste
  numbers: Nummerert liste
  link: Lenkje
  address: Adresse
  set_link: Set inn lenkja
  picture: Bilete
  which_picture: Vel biletet som skal stå i teksten.
  new_picture: "Nytt bilete"
  file: "Vel ei fil, eller slepp henne i teksten"
  picture_help: "Alternativ tekst seier kva biletet viser, for dei som ikkje ser det. «Foto» er den som har teke eller laga biletet."
  insert_picture: "Set inn biletet"
  uploading: "Lastar opp og kontrollerer biletet …"
  upload_failed: "Biletet vart ikkje lasta opp. Sjekk nettet og prøv igjen."
  freeze: Nedetid
  freeze_stands: Her står nedetida, alltid oppdatert.
  undo: Angre
  redo: Gjer om
