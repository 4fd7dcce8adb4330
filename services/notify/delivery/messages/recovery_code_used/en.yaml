email:
  subject: A recovery code has been used
  body: |
    Hello,

    One of your recovery codes was used in Entreprenørportalen on {at}. You have {left} left.

    Was it not you? Then someone has both your password and your codes. Contact {utility} at once.
