package webschedule

// Example is an input, with the protocol under which it opens.
type Example struct {
	Group    string `json:"group"`
	Title    string `json:"title"`
	Text     string `json:"text"`
	Protocol string `json:"protocol"`
	Note     string `json:"note"` // what to look for, under any protocol
}

func (e Example) request() Request { return Request{Text: e.Text, Protocol: e.Protocol} }

const (
	anomalyExamples = "Examples"
	otherExamples   = "Other kinds of input"
)

var examples = []Example{
	{
		anomalyExamples, "Lost update", "x=100; r1(x) r2(x) w1(x=x+10) w2(x=x-5) c1 c2", "2pl",
		"T1 adds 10 and T2 subtracts 5, so if both commit, any result but x=105 has lost an update.",
	},
	{
		anomalyExamples, "Dirty read", "x=100; w1(x=0) r2(x) a1 c2", "2pl",
		"T1 writes x=0 and then aborts, so watch whether T2 reads that 0 or the committed 100.",
	},
	{
		anomalyExamples, "Non-repeatable read", "x=100; r1(x) w2(x=50) c2 r1(x) c1", "rc",
		"Compare T1's two reads of x: in any serial order, they return the same value.",
	},
	{
		anomalyExamples, "Write skew", "x=1 y=2; r1(y) r2(x) w1(x=y) w2(y=x) c1 c2", "si",
		"Each transaction copies the other's item, so any serial order leaves x and y equal, whereas write skew swaps them.",
	},
	{
		anomalyExamples, "Phantom", "a=1 c=3; r1[a..c] i2(b=2) c2 r1[a..c] c1", "rc",
		"Compare T1's two scans: b is a phantom if only the second one returns it.",
	},
	{
		anomalyExamples, "Deadlock", "w1(x=1) w2(y=2) w1(y=1) w2(x=2) c1 c2", "2pl",
		"T1 and T2 write x and y in opposite orders, so watch for a cycle in the waits-for graph.",
	},

	{
		otherExamples, "Timestamps", "TS(T1)=10 TS(T2)=20\nr1(x) w2(x) w1(x) c1 c2", "to",
		"T1 writes x after the younger T2 has written it, so watch whether its write is rejected or ignored.",
	},
	{
		otherExamples, "Multiversion", "w1(m) r2(m) w1(m) c1 c2", "mvto",
		"T2 reads a version that T1 then writes again, so watch what happens to both transactions.",
	},
	{
		otherExamples, "Commit bits", "st1; st2; st3; w3(A); w2(A); r1(B); c3; r1(A)", "to-commit-bit",
		"T1 is the oldest transaction, but it reads A after the younger T3 has written A and committed.",
	},
	{
		otherExamples, "Lock requests", "S1(A) r1(A) X2(B) w2(B) X2(A) unlock1(A) w2(A) X1(B) unlock2(A) unlock2(B) w1(B) unlock1(B)", "2pl",
		"The schedule has its own locks, so watch whether each transaction obeys the two-phase rule.",
	},
	{
		otherExamples, "Granularity", "hierarchy: db(f1(a, b), f2);\nr1(f1) w1(a) r2(b) w3(f2)", "2pl",
		"Watch the intention locks that each access needs on the ancestors of its item.",
	},
	{
		otherExamples, "Validation", "R1(P,Q); R2(Q,S); V1; V2; W1(Q); W2(S)", "occ-parallel",
		"T2 validates after T1, so compare T2's read set with T1's write set.",
	},
	{
		otherExamples, "Letters", "i=10;\nT: x = read(i);\nU: write(i, 55);\nT: write(i, x+1)", "2pl-woundwait",
		"T and U are shown as T1 and T2, and any serial order leaves i at 55 or 56.",
	},
	{
		otherExamples, "SQL sessions", sessionsExample, "postgres",
		"Each session adds 1 to the value that it has read, so if both commit, any result but n = 2 has lost an update.",
	},
	{
		otherExamples, "RepCRec test", repCRecExample, "ssi",
		"Each transaction writes the variable that the other has read, so they cannot both commit.",
	},
}

const sessionsExample = `create table counter (id int primary key, n int);
insert into counter values (1, 0);
A: begin;
B: begin;
A: select n from counter \gset
B: select n from counter \gset
A: update counter set n = :n + 1;
B: update counter set n = :n + 1;
A: commit;
B: commit;`

const repCRecExample = `begin(T1)
begin(T2)
fail(1)
R(T1,x3)
R(T2,x6)
W(T1,x6,61)
W(T2,x3,32)
recover(1)
end(T1)
end(T2)
dump(x3)`
