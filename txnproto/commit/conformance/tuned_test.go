package conformance

import _ "interleave/internal/testutil/tuned"
