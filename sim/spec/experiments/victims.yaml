# 90% of transactions are short and 10% are long. Compares deadlock detection under five victim
# policies with deadlock prevention (wait-die and wound-wait).
question: Which deadlock victim policy prevents starvation of long transactions? (example)
source: "Agrawal, Carey, McVoy: The Performance of Alternative Strategies for Dealing with Deadlocks in Database Management Systems. IEEE TSE 13(12), 1987"
setup: >
  An example on the paper's subject with other settings, not a reproduction: 24 clients on 100,000
  rows, in three shards with quorum replication. Nine of ten transactions have 4 operations, and one
  has 40. The paper's parameters and results have not been compared.
answer: >
  In this setup, the p99 latency of long transactions is about 120 ms under wound-wait. With
  deadlock detection, youngest is the best victim policy, at about 400 ms; oldest takes over 2 s.
  In the single-class model of Agrawal, Carey and Livny (--spec limited --mpl 100 --protocol
  2pl,2pl-woundwait --param 2pl.victim=youngest --param 2pl.victim=oldest), oldest doubles the p99
  of youngest, but wound-wait has no advantage.
figures: [starvation, latency, throughput]

protocol: [2pl, 2pl-waitdie, 2pl-woundwait]
param:
  2pl.victim: [youngest, oldest, fewest-locks, least-work, spare-hit]
classes: short:9:ops=4;long:1:ops=40
distribution: zipfian
theta: 0.8
replication: quorum
warmup: 3s
requests: 8000
seed: 1..5
