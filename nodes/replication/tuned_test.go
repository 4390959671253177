package replication

import _ "interleave/internal/testutil/tuned"
