# The nightly regression matrix: every protocol, with and without skew, five seeds.
protocol: [all]
distribution: [uniform, zipfian]
seed: [1..5]
