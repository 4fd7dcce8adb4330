email:
  subject: Du behandler ikke lenger sak {number}
  body: |
    Hei!

    {what}

    Det gjelder sak {number} ({type}, {place}) for {firm}.
  action: Se saken
