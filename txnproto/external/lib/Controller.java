// Write a concurrency control protocol for Interleave: extend Controller.
//
// simulate compiles your class with its own copy of this library. A copy beside
// your protocol only serves you and your editor.

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.lang.invoke.VarHandle;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The concurrency control of one shard. Each shard has its own instance, so keep no state in
 * static fields. Keys are unsigned. A replay shows its fields after each call, or its toString.
 */
public abstract class Controller {
    /** One attempt of a transaction, on this shard. A retry is another Txn. */
    static final class Txn {
        /** The same on all shards. */
        final long id;
        /** When this attempt began, and when the first one did. A smaller timestamp is older. */
        final long ts, firstTs;
        /** Counts from 1. */
        final long attempt;
        /** Set before finish, under Versions.BY_COMMIT. */
        long commitTs;
        /** The keys passed to access or recover, whether granted or not. */
        final Set<Long> keys = new TreeSet<>();
        /** The keys of its granted reads, and of its granted writes. */
        final Set<Long> reads = new TreeSet<>(), writes = new TreeSet<>();

        private Txn(long id, long ts, long firstTs, long attempt) {
            this.id = id;
            this.ts = ts;
            this.firstTs = firstTs;
            this.attempt = attempt;
        }

        // The default hash code would give a HashSet another order in each run.
        @Override public int hashCode() { return Long.hashCode(id); }
        @Override public boolean equals(Object other) { return this == other; }
        @Override public String toString() { return Tracer.name("tx", id, "T" + id); }
    }

    /** The kinds of operation. RMW and INSERT both read and write. */
    enum Kind { READ, READ_FOR_UPDATE, UPDATE, RMW, INSERT, DELETE }

    /** An operation on one key. */
    record Op(Kind kind, long key) {
        boolean reads() { return kind != Kind.UPDATE && kind != Kind.DELETE; }
        boolean writes() { return kind != Kind.READ && kind != Kind.READ_FOR_UPDATE; }
        /** Whether it writes, or announces a write. */
        boolean exclusive() { return kind != Kind.READ; }
        /** Returns a key as the schedule of a replay calls it, for your prints and your toString. */
        static String name(long key) { return Tracer.name("key", key, Long.toUnsignedString(key)); }
    }

    /** The keys from start up to but not including end. There can be very many. */
    record Range(long start, long end) {
        boolean contains(long key) {
            return Long.compareUnsigned(start, key) <= 0 && Long.compareUnsigned(key, end) < 0;
        }
    }

    /** What access, scan and prepare return: GRANTED, waitFor(...) or abort(...). */
    static final class Answer {
        private final String line;

        private Answer(String line) { this.line = line; }

        @Override public String toString() { return line; }
    }

    /** A callback that after has scheduled. */
    interface Timer {
        /** Cancels the callback, unless it has run. */
        void cancel();
    }

    /** An optional declaration. The guide explains them. */
    interface Declaration {}
    enum Isolation implements Declaration { SERIALIZABLE, SNAPSHOT, REPEATABLE_READ, READ_COMMITTED, NONE }
    enum Timestamps implements Declaration { NONE, PER_REQUEST, PER_ATTEMPT }
    enum Versions implements Declaration { LATEST, BY_START, BY_COMMIT }
    enum Reads implements Declaration { ASKED, LOCKED, FINAL, VALIDATED }
    enum Writes implements Declaration { IMMEDIATE, DEFERRABLE, AT_PREPARE }
    enum Latches implements Declaration { NONE, INSTALL, ACCESS, RELEASE }

    static final Answer GRANTED = new Answer("granted");

    /** Waits. The call is repeated when any of the blockers finishes, or on wake. */
    static Answer waitFor(Collection<Txn> blockers) {
        StringBuilder line = new StringBuilder("wait");
        for (Txn blocker : blockers) line.append(' ').append(blocker.id);
        return new Answer(line.toString());
    }

    static Answer waitFor(Txn... blockers) { return waitFor(List.of(blockers)); }

    /**
     * Aborts the attempt, whose finish follows. The reasons, also for kill, are:
     * deadlock, wait-die, wounded, no-wait, lock-timeout, cannot-lock, ts-order,
     * validation, forward-validation, pending, write-conflict, ssi-pivot, cascade
     * and leader-change. declareReason adds one of your own.
     */
    static Answer abort(String reason) { return new Answer("abort " + reason); }

    // Methods to override.

    /** Decides whether tx may execute op now. */
    abstract Answer access(Txn tx, Op op);

    /** Releases all that tx holds or waits for. It has committed or aborted. */
    abstract void finish(Txn tx, boolean committed);

    /**
     * Optional: validates tx at its commit. After GRANTED, tx can still abort on another shard,
     * and others may read its writes at any time, even before finish.
     */
    Answer prepare(Txn tx) { return GRANTED; }

    /** Optional: decides whether tx may read all keys of a range. */
    Answer scan(Txn tx, Range keys) { throw new UnsupportedOperationException(); }

    /** Optional: on a new leader, protects tx.writes of a prepared tx again. */
    void recover(Txn tx) {}

    /** Optional: handles a message from send. Those of one shard are in order. */
    void receive(int shard, long[] numbers) {}

    /** Optional: another shard has a new leader, which has lost all state. */
    void reset(int shard) {}

    // Fields to read and methods to call.

    private final Wire.Setup setup = Wire.setup;
    /** This shard, from 0, and the number of shards. */
    final int shard = setup.shard, shards = setup.shards;
    /** Timestamps up to this one were drawn under an earlier leader. */
    final long horizon = setup.horizon;
    /** Random numbers that follow from the seed of the run. */
    final Random random = new Random(setup.seed);
    /** The transactions that are open on this shard, by id. */
    final Map<Long, Txn> transactions = new TreeMap<>();

    private final Map<Long, Runnable> timers = new HashMap<>();
    private long lastTimer;

    /** Returns the virtual time. */
    static Duration now() { return Duration.ofNanos(Wire.now); }

    /** Aborts a transaction, whose finish follows this call. Returns false if it has prepared or finished. */
    static boolean kill(Txn tx, String reason) { return Wire.ask("kill " + tx.id + " " + reason) == 1; }

    /** Has the call of a waiting transaction repeated, after this one. */
    static void wake(Txn tx) { Wire.effect("wake " + tx.id); }

    /** Calls callback after a delay in virtual time. */
    final Timer after(Duration delay, Runnable callback) {
        long id = ++lastTimer;
        timers.put(id, callback);
        Wire.effect("after " + id + " " + delay.toNanos());
        return () -> {
            if (timers.remove(id) != null) Wire.effect("cancel " + id);
        };
    }

    /** Sends numbers to the controller of another shard. */
    static void send(int shard, long... numbers) {
        StringBuilder line = new StringBuilder("send " + shard);
        for (long n : numbers) line.append(' ').append(Long.toUnsignedString(n));
        Wire.effect(line.toString());
    }

    /**
     * Returns the latest committed version of a key, or 0 for its initial state. It counts the
     * writes, or is the writer's timestamp if you declare Versions.
     */
    static long version(long key) { return Wire.ask("version " + Long.toUnsignedString(key)); }

    /** Returns the oldest timestamp that a running transaction may have. */
    static long oldestTs() { return Wire.ask("oldest"); }

    /** Charges CPU time for work, instead of the default cost of this call. */
    static void count(long checks, long steps) { Wire.effect("work " + checks + " " + steps); }

    /** In the constructor, makes declarations. */
    static void declare(Declaration... declarations) {
        for (Declaration d : declarations) {
            String line = d.getClass().getSimpleName() + " " + d;
            Wire.declare(line.toLowerCase(Locale.ROOT).replace('_', '-'));
        }
    }

    /** In the constructor, declares an abort reason of your own. */
    static void declareReason(String name, String definition) { Wire.declare("reason " + name + " " + definition); }

    /**
     * In the constructor, declares a file beside the protocol, and returns its path. Declare each
     * file that you read, or stored runs would be reused after you have edited it.
     */
    static Path dataFile(String name) {
        Wire.effects.append("data ").append(name).append('\n');
        return Path.of(System.getenv("INTERLEAVE_DIRECTORY")).resolve(name);
    }

    /** In a field's initializer, declares a parameter for --param, and returns its value. */
    final int param(String name, int byDefault, int lowest, int highest) {
        return Integer.parseInt(valueOf(name, "int", byDefault, " " + lowest + " " + highest));
    }

    final double param(String name, double byDefault, double lowest, double highest) {
        return Double.parseDouble(valueOf(name, "float", byDefault, " " + lowest + " " + highest));
    }

    final boolean param(String name, boolean byDefault) {
        return Boolean.parseBoolean(valueOf(name, "bool", byDefault, ""));
    }

    final String param(String name, String byDefault, String... choices) {
        return valueOf(name, "choice", byDefault, " " + String.join(" ", choices));
    }

    // The rest of this file speaks the line protocol, and is of no concern to a protocol.

    private String valueOf(String name, String kind, Object byDefault, String allowed) {
        Wire.declare("param " + name + " " + kind + " " + byDefault + allowed);
        String value = Wire.declaring ? byDefault.toString() : setup.params.get(name);
        if (value == null) throw new IllegalStateException("parameter " + name + " must be declared by the constructor");
        return value;
    }

    /** Serves a class. The arguments are its name and the seconds that a call may take. */
    public static void main(String[] args) throws IOException {
        System.setOut(System.err);
        System.setIn(InputStream.nullInputStream());
        Wire.watch(Thread.currentThread(), Integer.parseInt(args[1]));
        try {
            Wire.write("interleave 1");
            Wire.serve(Wire.describe(args[0]));
        } catch (InvocationTargetException | ExceptionInInitializerError e) {
            Wire.fail("error " + e.getCause(), e.getCause().getStackTrace());
        } catch (Throwable e) {
            Wire.fail("error " + e, e.getStackTrace());
        }
        Runtime.getRuntime().halt(0);
    }

    /** Carries lines through the pipes, or through memory that simulate shares. Its channel.go has the rules. */
    private static final class Channel extends InputStream {
        static final int LENGTH = 0, HOST_BLOCKED = 4, CHILD_BLOCKED = 8, ACCEPTED = 12, DATA = 16, BYTES = 4096;
        static final long POLL_NANOS = 200_000;

        final InputStream requests = new FileInputStream(FileDescriptor.in);
        final OutputStream replies = new FileOutputStream(FileDescriptor.out);
        final BufferedReader lines = new BufferedReader(new InputStreamReader(this, StandardCharsets.UTF_8));
        final ByteBuffer buffer = map().order(ByteOrder.nativeOrder()).putInt(ACCEPTED, 1);
        /** The bytes that have arrived, but are not yet read. */
        final ByteBuffer unread = ByteBuffer.allocate(BYTES).limit(0);
        /** Whether the latest message was in the buffer. */
        boolean shared;

        /** Returns the shared buffer, or else a private one, in which no request ever arrives. */
        static ByteBuffer map() {
            String path = System.getenv("INTERLEAVE_BUFFER_1");
            ProcessHandle parent = path == null ? null : ProcessHandle.current().parent().orElse(null);
            boolean inherited = path != null && path.endsWith("/self/fd/3"); // A sandbox hides the parent.
            if (inherited || parent != null && path.startsWith("/proc/" + parent.pid() + "/")) {
                try (RandomAccessFile file = new RandomAccessFile(path, "rw")) {
                    return file.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, BYTES);
                } catch (IOException e) {
                    // The pipes serve instead.
                }
            }
            return ByteBuffer.allocate(BYTES);
        }

        void write(byte[] message) throws IOException {
            shared &= message.length <= BYTES - DATA;
            if (!shared) {
                replies.write(message);
                return;
            }
            buffer.put(DATA, message);
            VarHandle.releaseFence();
            buffer.putInt(LENGTH, -message.length);
            if (buffer.getInt(HOST_BLOCKED) != 0) replies.write('\n');
        }

        String readLine() throws IOException {
            String line = lines.readLine();
            while (line != null && line.isEmpty()) line = lines.readLine();
            return line;
        }

        @Override public int read() throws IOException { return unread.hasRemaining() || receive() ? unread.get() & 0xff : -1; }

        @Override public int read(byte[] to, int offset, int most) throws IOException {
            if (!unread.hasRemaining() && !receive()) return -1;
            int n = Math.min(most, unread.remaining());
            unread.get(to, offset, n);
            return n;
        }

        /** Fills unread, and returns false at the end of the input. */
        boolean receive() throws IOException {
            if (shared) {
                long began = System.nanoTime();
                while (length() <= 0 && System.nanoTime() - began < POLL_NANOS) Thread.yield();
                if (length() < 0) replies.write('\n');
            }
            int n = length();
            shared = n > 0;
            if (shared) {
                buffer.get(DATA, unread.array(), 0, n).putInt(LENGTH, 0);
            } else {
                buffer.putInt(CHILD_BLOCKED, 1);
                n = requests.read(unread.array());
                buffer.putInt(CHILD_BLOCKED, 0);
            }
            unread.position(0).limit(Math.max(n, 0));
            return n > 0;
        }

        int length() {
            int length = buffer.getInt(LENGTH);
            VarHandle.acquireFence();
            return length;
        }
    }

    /** Finds static fields, which the controllers of all shards would share. */
    private static final class SharedState {
        /** Checks all classes below a directory, whose package has the given prefix. */
        static void reject(File directory, String prefix, Class<?> protocol) throws ReflectiveOperationException {
            for (String file : new TreeSet<>(List.of(directory.list()))) {
                if (new File(directory, file).isDirectory()) reject(new File(directory, file), prefix + file + ".", protocol);
                if (!file.endsWith(".class")) continue;
                Class<?> c = Class.forName(prefix + file.replace(".class", ""), false, protocol.getClassLoader());
                if (c.getNestHost() == Controller.class) continue;
                for (Field field : c.getDeclaredFields()) {
                    if (isShared(field, protocol)) {
                        throw new IllegalStateException("all shards would share the field " + field.getName() + " of " + c.getSimpleName() + ": remove static");
                    }
                }
            }
        }

        /** Allows constants, but no variable of the protocol, and no collection that is still to be filled. */
        static boolean isShared(Field field, Class<?> protocol) throws IllegalAccessException {
            if (!Modifier.isStatic(field.getModifiers()) || field.isSynthetic()) return false;
            if (!Modifier.isFinal(field.getModifiers()) && field.getDeclaringClass().isAssignableFrom(protocol)) return true;
            field.setAccessible(true);
            Object value = field.get(null);
            boolean empty = value instanceof Map<?, ?> m && m.isEmpty() || value instanceof Collection<?> c && c.isEmpty();
            return empty && !value.getClass().getName().matches("java.util.(ImmutableCollections|Arrays|Collections.(Empty|Unmodifiable)).*");
        }
    }

    /** Reports what one call does: its prints, and the fields of its controller. */
    private static final class Tracer extends ByteArrayOutputStream {
        static final int MAX_LINES = 50, MAX_CHARACTERS = 3000, MAX_ITEMS = 100, MAX_DEPTH = 6;
        static final PrintStream terminal = System.err;
        static final Map<String, String> names = new HashMap<>();
        /** That of the call in progress, or null. */
        static volatile Tracer active;

        final String controller;

        static String name(String kind, long number, String otherwise) {
            return active == null ? otherwise : names.getOrDefault(kind + Long.toUnsignedString(number), otherwise);
        }

        Tracer(String[] request) {
            controller = request[1];
            for (int i = 2; i + 2 < request.length; i += 3) names.put(request[i] + request[i + 1], request[i + 2]);
            System.setOut(new PrintStream(this, true, StandardCharsets.UTF_8));
            System.setErr(System.out);
        }

        @Override public synchronized void write(byte[] bytes, int offset, int length) {
            if (count < MAX_LINES * MAX_CHARACTERS) super.write(bytes, offset, length);
        }

        /** Returns the lines of the report. */
        String end() {
            String report = lines("print ", toString(StandardCharsets.UTF_8)), state;
            Controller c = Wire.controllers.get(controller);
            try {
                state = c == null ? "" : isPlain(c) ? fields(c, 0, " = ").collect(Collectors.joining("\n")) : c.toString();
            } catch (RuntimeException | StackOverflowError e) {
                state = "(" + e + ")";
            }
            System.setOut(terminal);
            System.setErr(terminal);
            active = null;
            return report + lines("state ", String.valueOf(state));
        }

        static String lines(String word, String text) {
            return text.lines().limit(MAX_LINES).map(line -> word + line.substring(0, Math.min(line.length(), MAX_CHARACTERS)) + '\n')
                .collect(Collectors.joining());
        }

        /** Reports whether an object is the user's, and has no toString of its own. */
        static boolean isPlain(Object value) {
            try {
                return !value.getClass().getModule().isNamed() && value.getClass().getMethod("toString").getDeclaringClass() == Object.class;
            } catch (NoSuchMethodException e) {
                throw new AssertionError(e);
            }
        }

        static Stream<String> fields(Object owner, int depth, String equals) {
            List<String> texts = new ArrayList<>();
            for (Class<?> c = owner.getClass(); c != Controller.class && !c.getModule().isNamed(); c = c.getSuperclass()) {
                for (Field field : c.getDeclaredFields()) {
                    if (Modifier.isStatic(field.getModifiers()) || field.isSynthetic() || !field.trySetAccessible()) continue;
                    try {
                        texts.add(field.getName() + equals + describe(field.get(owner), depth + 1));
                    } catch (IllegalAccessException e) {
                        throw new AssertionError(e);
                    }
                }
            }
            return texts.stream();
        }

        static String describe(Object value, int depth) {
            if (depth > MAX_DEPTH) return "…";
            if (value instanceof Map<?, ?> m) {
                return join("{", m.entrySet().stream().map(e -> describe(e.getKey(), depth + 1) + ": " + describe(e.getValue(), depth + 1)), "}");
            }
            if (value instanceof Collection<?> c) return join("[", c.stream().map(item -> describe(item, depth + 1)), "]");
            if (value instanceof long[] numbers) return Arrays.toString(numbers);
            if (value == null || !isPlain(value)) return String.valueOf(value);
            return value.getClass().isSynthetic() ? "…" : join(value.getClass().getSimpleName() + "(", fields(value, depth, "="), ")");
        }

        static String join(String open, Stream<String> items, String close) {
            return items.limit(MAX_ITEMS).collect(Collectors.joining(", ", open, close));
        }
    }

    private static final class Wire {
        record Setup(int shard, int shards, long horizon, long seed, Map<String, String> params) {}

        static final Channel channel = new Channel();
        static final StringBuilder effects = new StringBuilder();
        static final Map<String, Kind> kinds = new HashMap<>();
        static final Map<String, Controller> controllers = new HashMap<>();
        static Setup setup = new Setup(0, 1, 0, 0, Map.of());
        static boolean declaring = true;
        static long now;
        /** The request in progress, or null while simulate has its turn. */
        static volatile String[] request;

        static void effect(String line) {
            if (!declaring) effects.append(line).append('\n');
        }

        static void declare(String line) {
            if (declaring) effects.append(line).append('\n');
        }

        static void write(String last) throws IOException {
            channel.write(effects.append(last).append('\n').toString().getBytes(StandardCharsets.UTF_8));
            effects.setLength(0);
        }

        static void reply(String last) throws IOException { write(Tracer.active == null ? last : Tracer.active.end() + last); }

        static long ask(String question) {
            if (declaring) return 0;
            String[] current = request;
            try {
                request = null;
                write(question);
                return Long.parseUnsignedLong(channel.readLine());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } finally {
                request = current;
            }
        }

        static Constructor<? extends Controller> describe(String name) throws Exception {
            Class<? extends Controller> protocol;
            try {
                protocol = Class.forName(name).asSubclass(Controller.class);
            } catch (ClassNotFoundException | ClassCastException e) {
                throw new IllegalArgumentException("want a class " + name + " that extends Controller, in no package");
            }
            Constructor<? extends Controller> constructor = protocol.getDeclaredConstructor();
            constructor.setAccessible(true);
            constructor.newInstance();
            SharedState.reject(new File(System.getProperty("java.class.path")), "", protocol);
            for (Class<?> c = protocol; c != Controller.class; c = c.getSuperclass()) {
                for (Method method : c.getDeclaredMethods()) {
                    boolean optional = Set.of("prepare", "scan", "recover", "receive", "reset").contains(method.getName());
                    if (optional && overrides(method)) declare("method " + method.getName());
                }
            }
            write("method trace\nready");
            declaring = false;
            return constructor;
        }

        static boolean overrides(Method method) {
            return Arrays.stream(Controller.class.getDeclaredMethods()).anyMatch(
                m -> m.getName().equals(method.getName()) && Arrays.equals(m.getParameterTypes(), method.getParameterTypes()));
        }

        static void serve(Constructor<? extends Controller> constructor) throws Exception {
            for (Kind kind : Kind.values()) kinds.put(kind.name().toLowerCase(Locale.ROOT).replace('_', '-'), kind);
            for (String line; (line = channel.readLine()) != null; request = null) {
                String[] words = line.split(" ");
                request = words;
                switch (words[0]) {
                    case "drop" -> controllers.remove(words[1]);
                    case "trace" -> Tracer.active = new Tracer(words);
                    case "begin" -> {
                        long[] n = numbers(words, 2);
                        controllers.get(words[1]).transactions.put(n[0], new Txn(n[0], n[1], n[2], n[3]));
                    }
                    case "new" -> {
                        Map<String, String> params = new HashMap<>();
                        for (int i = 7; i < words.length; i += 2) params.put(words[i], words[i + 1]);
                        long[] n = numbers(Arrays.copyOf(words, 7), 2);
                        now = n[0];
                        setup = new Setup((int) n[1], (int) n[2], n[3], n[4], params);
                        controllers.put(words[1], constructor.newInstance());
                        reply("ok");
                    }
                    default -> reply(call(controllers.get(words[1]), words));
                }
            }
        }

        /** Makes a call, and returns the last line of its reply. */
        static String call(Controller c, String[] words) {
            now = Long.parseLong(words[2]);
            long number = Long.parseLong(words[3]);
            Txn tx = c.transactions.get(number);
            switch (words[0]) {
                case "access" -> {
                    Op op = new Op(kinds.get(words[4]), Long.parseUnsignedLong(words[5]));
                    tx.keys.add(op.key);
                    Answer answer = c.access(tx, op);
                    if (answer == GRANTED && op.reads()) tx.reads.add(op.key);
                    if (answer == GRANTED && op.writes()) tx.writes.add(op.key);
                    return lineOf(answer);
                }
                case "scan" -> {
                    long[] bounds = numbers(words, 4);
                    return lineOf(c.scan(tx, new Range(bounds[0], bounds[1])));
                }
                case "prepare" -> {
                    return lineOf(c.prepare(withWrites(tx, numbers(words, 4))));
                }
                case "finish" -> {
                    c.transactions.remove(number).commitTs = Long.parseLong(words[5]);
                    c.finish(withWrites(tx, numbers(words, 6)), words[4].equals("committed"));
                }
                case "recover" -> {
                    tx.keys.addAll(withWrites(tx, numbers(words, 4)).writes);
                    c.recover(tx);
                }
                case "timer" -> c.timers.remove(number).run();
                case "receive" -> c.receive((int) number, numbers(words, 4));
                default -> c.reset((int) number);
            }
            return "ok";
        }

        static long[] numbers(String[] words, int first) {
            long[] numbers = new long[words.length - first];
            for (int i = 0; i < numbers.length; i++) numbers[i] = Long.parseUnsignedLong(words[first + i]);
            return numbers;
        }

        static Txn withWrites(Txn tx, long[] keys) {
            tx.writes.clear();
            for (long key : keys) tx.writes.add(key);
            return tx;
        }

        static String lineOf(Answer answer) {
            if (answer == null) throw new NullPointerException("it returned null: want GRANTED, waitFor(...) or abort(...)");
            return answer.line;
        }

        /** Starts a thread that reports a call that does not return. Only its own time counts, not the machine's load. */
        static void watch(Thread main, int limit) {
            Thread watcher = new Thread(() -> {
                String[] seen = null;
                for (double seconds = 0; seconds < limit; seen = request) {
                    long before = seconds > 0 ? cpuTime(main) : 0; // Most programs never need to load what measures it.
                    LockSupport.parkNanos(1_000_000_000L);
                    if (seen == null || seen != request) seconds = 0;
                    else if (!isBlockedOnOutput(main)) {
                        boolean wantsCpu = seconds > 0 && main.getState() == Thread.State.RUNNABLE;
                        seconds += wantsCpu ? (cpuTime(main) - before) / 1e9 : 1;
                    }
                }
                fail("hang it has not returned for " + limit + "s: is this loop endless?", main.getStackTrace());
            });
            watcher.setDaemon(true);
            watcher.start();
        }

        /** Reports whether a thread prints to a reader that has stopped, as a pager does. */
        static boolean isBlockedOnOutput(Thread thread) {
            if (!thread.getStackTrace()[0].getClassName().equals("java.io.FileOutputStream")) return false;
            long before = cpuTime(thread);
            LockSupport.parkNanos(100_000_000L);
            return cpuTime(thread) == before;
        }

        @SuppressWarnings("deprecation") // Java 17 has no threadId.
        static long cpuTime(Thread thread) {
            return ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.getId());
        }

        /** Reports an error with the innermost lines of the user's code, and exits. */
        static void fail(String text, StackTraceElement[] stack) {
            StringBuilder report = new StringBuilder(Tracer.active == null ? text : Tracer.active.end() + text);
            Arrays.stream(stack).filter(f -> f.getModuleName() == null && !"Controller.java".equals(f.getFileName())).limit(3)
                .forEach(f -> report.append('\n').append(f.getFileName() + ":" + f.getLineNumber() + " in " + f.getMethodName()));
            try {
                channel.replies.write(report.append('\n').toString().getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                // simulate has exited.
            }
            Runtime.getRuntime().halt(1);
        }
    }
}
