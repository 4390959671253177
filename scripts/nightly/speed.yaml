# The CPU time benchmark. Runs are short because many paired timings separate a slowdown
# from background load better than a few long ones.
protocol: [2pl, to, occ, si]
distribution: [zipfian]
replication: quorum
