package cockroach_test

import _ "interleave/internal/testutil/tuned"
