email:
  subject: 'Noko er levert på nytt i sak {number}'
  body: |
    Hei!

    {firm} har levert på nytt noko de har sett på i sak {number} ({type}, {place}).

    Grøfta kan stå open til de har sett på det igjen.
  action: Sjå på dokumentasjonen
