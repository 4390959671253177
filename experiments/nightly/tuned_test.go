package nightly

import _ "interleave/internal/testutil/tuned"
