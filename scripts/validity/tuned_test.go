package main

import _ "interleave/internal/testutil/tuned"
