package etcd_test

import _ "interleave/internal/testutil/tuned"
