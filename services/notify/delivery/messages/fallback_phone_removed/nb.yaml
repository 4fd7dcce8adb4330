email:
  subject: Se over reservetelefonene
  body: |
    Hei!

    {name} har ikke lenger rollen sin, men sto blant reservetelefonene. Nummeret er tatt ut. Var det det eneste, står det til dere setter inn et annet.
  action: Se vaktplanen
