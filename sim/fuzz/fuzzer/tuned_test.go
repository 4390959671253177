package fuzzer

import _ "interleave/internal/testutil/tuned"
