package foundationdb_test

import _ "interleave/internal/testutil/tuned"
