email:
  subject: Du tar over etter en kollega
  body: |
    Hei!

    {name} er ikke lenger bruker hos {place}, og du er valgt til å ta over. De åpne sakene står nå på deg, og du får varslene om dem.
  action: Se sakene
