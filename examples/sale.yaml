version: 0.13.0
question: Which protocol copes best with a burst of contention?
protocol: [2pl, occ]
distribution: zipfian
phases:
  - calm:2s:theta=0.3
  - sale:2s:theta=0.99
  - after:2s:theta=0.3
ops: 4
cpus: 1
replication: quorum
clients: 48
seed: 1..5
