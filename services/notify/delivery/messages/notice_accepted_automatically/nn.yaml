sms: "Meldinga i sak {number} er teken til etterretning automatisk. Sjå saka før de startar. {link}"
email:
  subject: "Meldinga i sak {number} er teken til etterretning automatisk"
  body: |
    Hei!

    {utility} har teke meldinga til etterretning: sak {number} ({type}, {place}).

    Det skjedde automatisk, fordi svara oppfyller regelen «{rule}», utgåve {version}. Er noko feil, eller vil de at ein saksbehandlar skal sjå på meldinga, skriv de til oss på saka.

    Treng de oss på det offentlege nettet, må det vere avtalt før de startar. Meld frå på saka når de er ferdige.
  action: Opne saka
