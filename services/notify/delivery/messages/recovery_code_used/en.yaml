email:
  subject: A recovery code has been used
  body: |
    Hello,

    One of your recovery codes was used in Entreprenørportalen on {at}. You have {left} left.

    If this was not you, someone else has both your password and your codes. Contact {utility} immediately.
