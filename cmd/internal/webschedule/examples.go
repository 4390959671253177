package webschedule

// Example is an input, with the protocol under which it opens.
type Example struct {
	Group    string `json:"group"`
	Title    string `json:"title"`
	Text     string `json:"text"`
	Protocol string `json:"protocol"`
}

func (e Example) request() Request { return Request{Text: e.Text, Protocol: e.Protocol} }

const (
	anomalyExamples = "Examples"
	otherExamples   = "Other kinds of input"
)

var examples = []Example{
	{anomalyExamples, "Lost update", "x=100; r1(x) r2(x) w1(x=x+10) w2(x=x-5) c1 c2", "2pl"},
	{anomalyExamples, "Dirty read", "x=100; w1(x=0) r2(x) a1 c2", "2pl"},
	{anomalyExamples, "Non-repeatable read", "x=100; r1(x) w2(x=50) c2 r1(x) c1", "rc"},
	{anomalyExamples, "Write skew", "x=1 y=1; r1(x) r1(y) r2(x) r2(y) w1(x=0) w2(y=0) c1 c2", "si"},
	{anomalyExamples, "Phantom", "a=1 c=3; r1[a..c] i2(b=2) c2 r1[a..c] c1", "rc"},
	{anomalyExamples, "Deadlock", "w1(x=1) w2(y=2) w1(y=1) w2(x=2) c1 c2", "2pl"},

	{otherExamples, "Timestamps", "TS(T1)=10 TS(T2)=20\nr1(x) w2(x) w1(x) c1 c2", "to"},
	{otherExamples, "Multiversion", "w1(m) r2(m) w1(m) c1 c2", "mvto"},
	{otherExamples, "Commit bits", "st1; st2; st3; w3(A); w2(A); r1(B); c3; r1(A)", "to-commit-bit"},
	{otherExamples, "Lock requests", "S1(A) r1(A) X2(B) w2(B) X2(A) unlock1(A) w2(A) X1(B) unlock2(A) unlock2(B) w1(B) unlock1(B)", "2pl"},
	{otherExamples, "Granularity", "hierarchy: db(f1(a, b), f2);\nr1(f1) w1(a) r2(b) w3(f2)", "2pl"},
	{otherExamples, "Validation", "R1(P,Q); R2(Q,S); V1; V2; W1(Q); W2(S)", "occ-parallel"},
	{otherExamples, "Letters", "i=10;\nT: x = read(i);\nU: write(i, 55);\nT: write(i, x+1)", "2pl-woundwait"},
	{otherExamples, "SQL sessions", sessionsExample, "postgres"},
	{otherExamples, "RepCRec test", repCRecExample, "ssi"},
}

const sessionsExample = `create table counter (id int primary key, n int);
insert into counter values (1, 0);
A: begin;
B: begin;
A: select n from counter;
B: select n from counter;
A: update counter set n = 1;
B: update counter set n = 1;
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
