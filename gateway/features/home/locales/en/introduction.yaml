# The introduction for new users.
introduction:
  title: A short introduction
  end: Get started
  contractor:
    do: One place for all your work with us
    do_words: Submit applications and notices, follow your cases, upload documentation and get replies.
    find: Your cases are on “Today”
    find_words: Anything that needs your attention is at the top. We notify you when something changes. Select "New case" to start one.
    help: Need help?
    help_words: Every page has a link to its own help. You can also ask a question in your own words.
  operator:
    do: All case information in one place
    do_words: Applications and notices arrive here, and firms can follow your progress.
    find: Go straight to your work
    find_words: When you log in, you see what needs your attention. Everything else is in the menu.
    help: Need help?
    help_words: Every page has a link to its own help. You can also ask a question in your own words.
