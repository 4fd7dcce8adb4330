email:
  subject: Check the fallback phones
  body: |
    Hello,

    {name} has lost their role, but was among the fallback phones. The number has been removed. If it was the only one, it stays until you add another.
  action: See the roster
