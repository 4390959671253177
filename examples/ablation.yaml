# Each row adds one technique to the row before it.
distribution: zipfian
theta: 0.6
network: three-zones
seed: 1..3
rows:
  - Base = occ commit=two-phase
  - +Pipelining = occ commit=two-phase pipeline=true
  - +Buffering = occ commit=two-phase pipeline=true write-path=buffered
  - +Parallel commit = occ commit=parallel pipeline=true write-path=buffered
