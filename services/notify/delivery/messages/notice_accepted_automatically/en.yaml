sms: "Your notice in case {number} was accepted automatically. Check the case before you start. {link}"
email:
  subject: "Your notice in case {number} was accepted automatically"
  body: |
    Hello,

    {utility} has accepted your notice in case {number} ({type}, {place}).

    It was accepted automatically, because the answers meet the rule “{rule}”, version {version}. If anything is wrong, or you want a caseworker to look at the notice, write to us on the case.

    If you need us to work on the public network, arrange it with us before you start. Report on the case page when the work is complete.
  action: Open the case
