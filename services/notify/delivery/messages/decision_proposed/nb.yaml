email:
  subject: Sak {number} venter på godkjenning
  body: |
    Hei!

    {by} har foreslått et vedtak i sak {number} ({type}, {place}) for {firm}: {outcome}.

    Du kan fatte vedtaket eller sende forslaget tilbake.
  action: Se forslaget
