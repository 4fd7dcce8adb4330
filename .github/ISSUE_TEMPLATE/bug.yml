name: Bug report
description: Something gives a wrong result, or does not work as the manual says.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: >
        Write in English or Norwegian. Leave out names, phone numbers and addresses of real people, also in screenshots and logs.
        Report a vulnerability privately, under the Security tab.
  - type: input
    id: version
    attributes:
      label: Version
      description: The output of `./entreprenorportalen --version`, or the commit.
    validations:
      required: true
  - type: dropdown
    id: installation
    attributes:
      label: Installation
      options:
        - One machine (make up)
        - Docker Compose
        - Kubernetes
    validations:
      required: true
  - type: textarea
    id: steps
    attributes:
      label: Steps to reproduce
      description: Name the role that you were logged in with. Steps that work in the demo help most.
    validations:
      required: true
  - type: textarea
    id: result
    attributes:
      label: What happened, and what did you expect?
      description: Include the request id, if the page showed one.
    validations:
      required: true
