email:
  subject: "{type} required after emergency work"
  body: |
    Hello,

    You carried out emergency work at {place}.

    We have created a draft for you. Complete and submit it, with documentation of what was built. If you dug in a road or a park, you must also apply to the municipality for a retrospective excavation permit.
  action: Open the draft
