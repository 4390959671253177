package fault

import (
	"testing"
	"time"
)

func TestObstacle(t *testing.T) {
	three := Shape{Nodes: 3, Shards: 2, Replicas: 3, Clients: 2}
	oneShard := Shape{Nodes: 3, Shards: 1, Replicas: 3, Clients: 2}
	five := Shape{Nodes: 5, Shards: 1, Replicas: 5, Clients: 2}
	spread := Shape{Nodes: 5, Shards: 2, Replicas: 3, Clients: 2} // on n1 to n3, and n2 to n4
	for _, c := range []struct {
		shape      Shape
		plan, want string
	}{
		{three, "crash:n1@0s,client-death:c0@0s,duplicate:all@0s,slow-disk:nodes@0s,clock-jump:n2@0s", ""},
		{three, "partition:n1@0s", ""},
		{three, "one-way:nodes/n1@0s", ""},
		{three, "pause:n1@0s,crash:n2@0s+1ms,delay=10ms:all@0s", ""},
		{three, "loss=1:n1@0s", ""},
		{three, "pause:n1@0s,crash:n2@0s", "s1 has no connected majority"},
		{three, "crash:n1@0s,one-way:n2/n3@0s", "s1 has no connected majority"},
		{three, "kill:n1@0s", ""},
		{three, "kill:n1@0s,crash:n2@0s", "s1 has no connected majority"},
		{three, "client-death:c0@0s,client-death:c1@0s+1s", "all clients are dead"},
		{three, "one-way:n2/clients@0s", "the clients are cut off from n2, which can lead s1"},
		{three, "bridge:n2@0s", "n1, which can lead s1, is cut off from n3, which can lead s2"},
		{three, "loss=0.01:n1@0s", "messages are lost at random"},
		{three, "delay=11ms:n1@0s", "messages are delayed by enough to time out"},
		{oneShard, "bridge:n2@0s", ""},
		{five, "bridge:n3@0s", ""},
		{five, "partition:n1+n2@0s", ""},
		{five, "partition:n2+n3+n4+n5/n2+n3+n4+n5@0s", "s1 has no connected majority"}, // a star around n1
		{spread, "crash:n1+n4+n5@0s", ""},
		{spread, "partition:n5/clients@0s", ""},
		{spread, "crash:n3+n4@0s", "s2 has no connected majority"},
	} {
		w := inject(t, c.shape, c.plan)
		w.runTo(2 * time.Millisecond)
		if got := w.in.Obstacle(10 * time.Millisecond); got != c.want {
			t.Errorf("%+v, %s: got %q, want %q", c.shape, c.plan, got, c.want)
		}
	}
}

func TestHealingInTwoSteps(t *testing.T) {
	w := inject(t, Shape{Nodes: 3, Shards: 2, Replicas: 3, Clients: 2}, "crash:n1@0s,pause:n2@0s,pause:n3@0s+1s,crash:n2@1s")
	w.runTo(time.Millisecond)
	w.in.HealTemporary()
	w.runTo(2 * time.Second)
	unhealed := w.in.Active().String()
	if w.in.Stop(); unhealed != "crash:n1@0s,pause:n2@0s" || w.in.Active().String() != "crash:n1@0s" {
		t.Errorf("in effect: %s, and then %v", unhealed, w.in.Active())
	}
}
