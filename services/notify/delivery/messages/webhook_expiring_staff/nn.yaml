email:
  subject: Ein webhook går snart ut
  body: |
    Hei!

    Webhooken «{name}» hos {utility} stansar innan to veker. Forny han i portalen dersom han framleis er i bruk.
  action: Sjå webhooken
