# The introduction for new users.
introduction:
  title: Kort om portalen
  end: Kom i gang
  contractor:
    do: Alt dere gjør hos oss, gjør dere her
    do_words: Dere søker og melder, følger sakene, leverer dokumentasjon og får svar.
    find: Sakene deres står på «I dag»
    find_words: Det som venter på dere, står øverst. Skjer det noe, får du beskjed. «Ny sak» begynner en ny.
    help: Står du fast?
    help_words: Hver side har en lenke til hjelp for akkurat den siden. Du kan også spørre med dine egne ord.
  operator:
    do: Alt om sakene er samlet her
    do_words: Søknader og meldinger kommer inn her, og foretakene følger med på det dere gjør.
    find: Du kommer rett til arbeidet ditt
    find_words: Etter innlogging ser du det som venter på deg. Resten finner du i menyen.
    help: Står du fast?
    help_words: Hver side har en lenke til hjelp for akkurat den siden. Du kan også spørre med dine egne ord.
