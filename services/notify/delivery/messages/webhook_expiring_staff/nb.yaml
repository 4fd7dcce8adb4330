email:
  subject: En webhook går snart ut
  body: |
    Hei!

    Webhooken «{name}» hos {utility} stanser innen to uker. Forny den i portalen hvis den fortsatt er i bruk.
  action: Se webhooken
