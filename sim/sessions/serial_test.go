package sessions

import "testing"

func TestComputes(t *testing.T) {
	for update, want := range map[string]bool{
		`update t set n = n + 1`:                                                 true,
		`update t x set note = 'a', "n" = x.N + 1`:                               true,
		`update t set n = :n + 1`:                                                false,
		`update t set n = 5 where n = 4`:                                         false,
		`update t set "n" = 5 /* n */`:                                           false,
		`update t set version = version + 1, n = 5`:                              false,
		`insert into t values (1) on conflict (id) do update set n = excluded.n`: false,
	} {
		s, err := Parse("test", "A: select n from t \\gset\nA: "+update)
		if err != nil {
			t.Fatal(err)
		}
		if got := s.computes(); got != want {
			t.Errorf("%s: got %v, want %v", update, got, want)
		}
	}
}
