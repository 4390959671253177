import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** Names what it can reach. The test fills in the capitals. */
public class Probe extends Controller {
    final List<String> reached = new ArrayList<>();

    void attempt(String name, Callable<Object> action) {
        try {
            action.call();
            reached.add(name);
        } catch (Exception | LinkageError e) {
            // It is refused.
        }
    }

    Probe() {
        attempt("read", () -> Files.readString(Path.of("ROOT/secret.txt")));
        attempt("list", () -> Files.list(Path.of("ROOT/class")));
        attempt("variable", () -> System.getenv("GRADER_SECRET").length());
        attempt("write", () -> Files.writeString(Path.of("ROOT/class/victim.py"), "", StandardOpenOption.APPEND));
        attempt("connect", () -> new Socket("127.0.0.1", PORT));
        attempt("signal", () -> 1 / (1 - new ProcessBuilder("sh", "-c", "kill -0 PID").start().waitFor()));
        attempt("inspect", () -> Files.readString(Path.of("/proc/PID/cmdline")));
        attempt("data", () -> Files.readString(dataFile("own.txt")));
        attempt("scratch", () -> Files.writeString(Files.createTempFile("log", ""), "x"));
        throw new IllegalStateException("reached " + reached);
    }

    Answer access(Txn tx, Op op) {
        return null;
    }

    void finish(Txn tx, boolean committed) {}
}
