# The text editor's buttons.
editor:
  tools: Formatering
  heading: Overskrift
  subheading: Underoverskrift
  strong: Fet
  em: Kursiv
  bullets: Punktliste
  numbers: Nummerert liste
  link: Lenke
  address: Adresse
  set_link: Sett inn lenken
  picture: Bilde
  which_picture: Velg bildet som skal stå i teksten.
  no_pictures: Legg til bilder under «Bilder og vedlegg» først.
  freeze: Nedetid
  freeze_stands: Her står nedetiden, alltid oppdatert.
  undo: Angre
  redo: Gjør om
