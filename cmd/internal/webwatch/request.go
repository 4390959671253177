package webwatch

import (
	"context"
	"time"

	"interleave/cmd/internal/timelines"
	"interleave/cmd/internal/webapi"
	"interleave/txnproto"
)

type requestParams struct {
	runParams
	Request txnproto.RequestID `json:"request"`
	From    time.Duration      `json:"from"` // the start of the timeline
}

// describeRequest returns the history of a request of one of the timelines.
func describeRequest(ctx context.Context, params requestParams, _ webapi.Progress) (*timelines.Request, error) {
	o, err := openRun(params.Link, params.Run)
	if err != nil {
		return nil, err
	}
	return timelines.DescribeRequest(ctx, o.runs[params.Run], params.Request, params.From)
}
