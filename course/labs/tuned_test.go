package labs

import _ "interleave/internal/testutil/tuned"
