email:
  subject: Ny webhook eller signeringsnøkkel
  body: |
    Hei!

    {created_by} har sett opp webhooken «{name}» hos {utility}, eller gitt han ny signeringsnøkkel. Han sender endringar i sakene til {host}.

    Kjenner du han ikkje igjen? Då må du slette han med ein gong.
  action: Sjå webhooken
