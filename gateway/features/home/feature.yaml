chapters:
  - {slug: kom-i-gang, portal: contractor, group: begin, position: 10}
  - {slug: ansatt, portal: operator, group: everybody, position: 10}
help:
  contractor:
    /: kom-i-gang
    /katalog: sende-inn#finn-riktig-skjema
    /katalog/{code}: sende-inn
    /kontakt: skrive-til-oss#hvem-har-saken
    /nytt: folge-med#virker-portalen
    /velkommen: kom-i-gang
  operator:
    /kontakt: kontaktpunkter
    /nytt: feilmeldinger
    /velkommen: ansatt
