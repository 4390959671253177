package sensitivity

import _ "interleave/internal/testutil/tuned"
