what: delay the leader's peer traffic by 50 ms each way, which triggers no election
writesPerSecond: 50
steps:
  - { do: wait, forMs: 5000 }
  - do: faults
    on: leader
    forMs: 25000
    faults: { links: { "*": { send: { delayMs: 50 }, receive: { delayMs: 50 } } } }
# Most writes take over 100 ms unless both the leadership and the client leave the node.
budgets: { gapMs: 2000, p50Ms: 50 }
