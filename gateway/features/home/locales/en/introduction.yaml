# For whoever is new to a portal.
introduction:
  title: Welcome
  step: Step {at} of {of}
  next: Go on
  skip: Skip
  end: Get started
  again: Show the introduction again
  practise: Practise in {name}
  contractor:
    do: Everything you do with us, you do here
    do_words: You apply and give notice, order work on the public network, deliver documentation and get answers.
    find: Your cases are on this page
    find_words: What waits for you is at the top. When something happens you get a text or an e-mail. "New case" begins a new one.
    help: Are you stuck?
    help_words: At the top of every page there is a link to help with that very page. You can also ask in your own words.
  operator:
    do: Everything about the cases is here
    do_words: Applications, notices, orders and incidents come in here, and the firms follow what you do.
    find: You come straight to your work
    find_words: After the login you see what waits for you. The rest is in the menu.
    help: Are you stuck?
    help_words: At the top of every page there is a link to help with that very page. You can also ask in your own words.
