# Nine short transactions for each long one, on skewed keys. The guide "Who starves, and what helps" uses this workload.
protocol: [2pl, to, occ]
classes: short:9:ops=2;long:1:ops=20
distribution: zipfian
theta: 0.9
replication: quorum
requests: 5000
