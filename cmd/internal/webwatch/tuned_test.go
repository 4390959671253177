package webwatch

import _ "interleave/internal/testutil/tuned"
