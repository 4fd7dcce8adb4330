email:
  subject: Et utkast som overtar etter sak {number}, venter på dere
  body: |
    Hei!

    Dere skal overta arbeidet i sak {number} ({type}, {place}) fra {former}. Hos {utility} krever det en ny søknad. Vi har laget et utkast med svarene fra den gamle saken. Legg ved filene, se over og send inn.

    Begrunnelse: {reason}
  action: Åpne utkastet
