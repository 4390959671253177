package pool

import _ "interleave/internal/testutil/tuned"
