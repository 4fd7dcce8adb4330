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
  new_picture: "Nytt bilde"
  file: "Velg en fil, eller slipp den i teksten"
  picture_help: "Alternativ tekst sier hva bildet viser, for dem som ikke ser det. «Foto» er den som har tatt eller laget bildet."
  insert_picture: "Sett inn bildet"
  uploading: "Laster opp og kontrollerer bildet …"
  upload_failed: "Bildet ble ikke lastet opp. Sjekk nettet og prøv igjen."
  freeze: Nedetid
  freeze_stands: Her står nedetiden, alltid oppdatert.
  undo: Angre
  redo: Gjør om
