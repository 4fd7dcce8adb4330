email:
  subject: Sak {number} ventar på godkjenning
  body: |
    Hei!

    {by} har foreslått eit vedtak i sak {number} ({type}, {place}) for {firm}: {outcome}.

    Du kan gjere vedtaket eller sende forslaget tilbake.
  action: Sjå forslaget
