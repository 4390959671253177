package percolator_test

import _ "interleave/internal/testutil/tuned"
