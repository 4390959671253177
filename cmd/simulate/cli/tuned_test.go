package cli

import _ "interleave/internal/testutil/tuned"
