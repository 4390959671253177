import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Strict two-phase locking with wait-die. Controller.java documents the methods. */
public class Starter extends Controller {
    record Request(Txn tx, boolean exclusive) {}

    /** The requests of each key, oldest first. One holds the lock if no earlier one conflicts. */
    private final Map<Long, List<Request>> queues = new HashMap<>();

    Starter() {
        // The declarations make comparisons fair. Remove Reads and Writes if your
        // protocol does not hold every lock until finish.
        declare(Timestamps.PER_REQUEST, Reads.LOCKED, Writes.DEFERRABLE);
    }

    /** Called before each operation, and again if a blocker finishes while it waits. */
    @Override
    Answer access(Txn tx, Op op) {
        List<Request> queue = queues.computeIfAbsent(op.key(), key -> new ArrayList<>());
        // A write lock covers reads.
        boolean exclusive = op.exclusive() || queue.contains(new Request(tx, true));
        Request request = new Request(tx, exclusive);
        if (!queue.contains(request)) queue.add(request);

        List<Txn> blockers = new ArrayList<>();
        for (Request other : queue.subList(0, queue.indexOf(request))) {
            if (other.tx() != tx && (exclusive || other.exclusive())) blockers.add(other.tx());
        }

        if (blockers.isEmpty()) return GRANTED;
        for (Txn other : blockers) {
            if (other.firstTs < tx.firstTs) return abort("wait-die"); // Only an older one may wait.
        }
        return waitFor(blockers);
    }

    /** Called after a commit or an abort. */
    @Override
    void finish(Txn tx, boolean committed) {
        for (long key : tx.keys) {
            List<Request> queue = queues.get(key);
            queue.removeIf(request -> request.tx() == tx);
            if (queue.isEmpty()) queues.remove(key);
        }
    }
}
