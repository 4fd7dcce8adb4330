email:
  subject: Sjå over reservetelefonane
  body: |
    Hei!

    {name} har ikkje lenger rolla si, men stod blant reservetelefonane. Nummeret er teke ut. Var det det einaste, står det til de set inn eit anna.
  action: Sjå vaktplanen
