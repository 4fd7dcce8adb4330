email:
  subject: 'Noe er levert på nytt i sak {number}'
  body: |
    Hei!

    {firm} har levert på nytt noe dere har sett på i sak {number} ({type}, {place}).

    Grøften kan stå åpen til dere har sett på det igjen.
  action: Se på dokumentasjonen
