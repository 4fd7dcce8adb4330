email:
  subject: Ny webhook eller signeringsnøkkel
  body: |
    Hei!

    {created_by} har satt opp webhooken «{name}» hos {utility}, eller gitt den ny signeringsnøkkel. Den sender endringer i sakene til {host}.

    Kjenner du den ikke igjen? Da må du slette den med en gang.
  action: Se webhooken
