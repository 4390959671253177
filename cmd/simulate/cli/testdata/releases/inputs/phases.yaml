protocol: [2pl, occ]
distribution: zipfian
phases:
  - calm:150ms:theta=0.3
  - sale:150ms:theta=0.99
keys: 200
ops: 2
clients: 6
replication: quorum
figures: none
