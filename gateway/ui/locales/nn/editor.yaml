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
  no_pictures: Legg til bilete under «Bilete og vedlegg» først.
  freeze: Nedetid
  freeze_stands: Her står nedetida, alltid oppdatert.
  undo: Angre
  redo: Gjer om
