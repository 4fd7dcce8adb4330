email:
  subject: "Utkastet dykkar blir sletta {day}"
  body: |
    Hei!

    Ingen har skrive i utkastet ({type}, {place}) på over to månader. Det blir sletta {day}.

    Vil de behalde det, opnar de det og lagrar noko. Då står det i nye 90 dagar.
  action: Opne utkastet
