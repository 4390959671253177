# A short run with waits and aborts, for the protocols in files.
distribution: zipfian
keys: 50
ops: 3
clients: 6
replication: quorum
requests: 60
warmup: 0s
figures: none
