# The same statements in 2 to 33 round trips: scripts/measure postgres --saturate --spec postgres-saturated.yaml
#
# The cells, and those to fit on, were chosen before any prediction. Measure with TMPDIR=/dev/shm, so that no disk
# limits the throughput. This command repeats the fit:
#
#   simulate calibrate postgres-saturated.csv --ignore server,server_cpu,others_cpu,clients_cpu \
#       --fit cpu,cpu-message --on 'ops=4 and clients=8 and write-path=immediate' --details
protocol: 2pl-timeout
ops: [2, 4, 16]
pipeline: [false, true]
write-path: [immediate, buffered]
clients: [8, 32]
seed: [1, 2]

param:
  2pl-timeout.lock-timeout: 1s
distribution: uniform
keys: 20000
rmw: 1
workload-param:
  value-bytes: 100
  order: by-key # avoids deadlocks
duration: 3s
warmup: 1s
