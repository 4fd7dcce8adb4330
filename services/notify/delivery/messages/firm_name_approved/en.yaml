email:
  subject: The new name has been approved
  body: |
    Hello,

    You are called {firm} at {utility} from now on.
