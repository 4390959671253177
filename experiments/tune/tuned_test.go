package tune

import _ "interleave/internal/testutil/tuned"
