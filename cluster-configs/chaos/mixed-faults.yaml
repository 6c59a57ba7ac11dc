what: kill, pause, stop, corrupt and wipe nodes, one at a time
steps:
  - { do: kill, on: leader, forMs: 500 }
  - { do: pause, on: follower, forMs: 1500 }
  - { do: stop, on: leader, forMs: 200 }
  - { do: damage, on: follower }
  - { do: pause, on: leader, forMs: 1500 }
  - { do: wipe, on: follower, forMs: 200 }
budgets: { gapMs: 3000 }
