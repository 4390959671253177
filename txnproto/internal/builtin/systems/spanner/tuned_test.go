package spanner_test

import _ "interleave/internal/testutil/tuned"
