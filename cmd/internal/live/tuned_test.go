package live

import _ "interleave/internal/testutil/tuned"
