# The introduction for new users.
introduction:
  title: Kort om portalen
  end: Kom i gang
  contractor:
    do: Alt de gjer hos oss, gjer de her
    do_words: De søkjer og melder, følgjer sakene, leverer dokumentasjon og får svar.
    find: Sakene dykkar står på «I dag»
    find_words: Det som ventar på dykk, står øvst. Skjer det noko, får du beskjed. «Ny sak» byrjar ei ny.
    help: Står du fast?
    help_words: Kvar side har ei lenkje til hjelp for akkurat den sida. Du kan også spørje med dine eigne ord.
  operator:
    do: Alt om sakene er samla her
    do_words: Søknader og meldingar kjem inn her, og føretaka følgjer med på det de gjer.
    find: Du kjem rett til arbeidet ditt
    find_words: Etter innlogging ser du det som ventar på deg. Resten finn du i menyen.
    help: Står du fast?
    help_words: Kvar side har ei lenkje til hjelp for akkurat den sida. Du kan også spørje med dine eigne ord.
