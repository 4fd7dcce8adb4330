name: Change request
description: The portal or its manual does not support a job that you need to do.
labels: [enhancement]
body:
  - type: textarea
    id: job
    attributes:
      label: The job
      description: Who needs to do what, and how often? Write in English or Norwegian.
    validations:
      required: true
  - type: textarea
    id: today
    attributes:
      label: How do you do it today?
  - type: textarea
    id: proposal
    attributes:
      label: What would you change?
      description: If a law or a standard requires it, name the section.
