field:
  no_sms: Denne portalen sender ikkje SMS.
without_sms:
  front:
    step:
      answer: Manglar noko, får de melding på e-post, og svarar rett i saka.
  login:
    code_may_come: Skriv koden frå autentiseringsappen din.
    code_help: Seks siffer.
  register:
    lead: Fyll ut skjemaet og stadfest e-postadressa, så behandlar {utility} søknaden.
    then_words: Du stadfestar e-postadressa, og {utility} svarar på e-post. Første gong du loggar inn, set du opp ein autentiseringsapp.
    prove: Stadfest e-postadressa
    done: E-postadressa er stadfesta
    waiting: Søknaden ligg no hos {utility}. Du får svar på e-post.
  security:
    held: Autentiseringsappen din er ny
  subscription:
    lead: Få e-post når vatnet blir stengt eller må kokast der du bur. Det er gratis.
    recipient: E-post
  notice_desk:
    asked: "Dei har fått e-post. Ring dei om det hastar:"
