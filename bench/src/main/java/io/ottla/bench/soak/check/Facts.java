package io.ottla.bench.soak.check;

import io.ottla.bench.soak.history.Entry;
import io.ottla.bench.soak.history.Event;
import io.ottla.bench.soak.history.Event.Acked;
import io.ottla.bench.soak.history.Event.Committed;
import io.ottla.bench.soak.history.Event.Committing;
import io.ottla.bench.soak.history.Event.Created;
import io.ottla.bench.soak.history.Event.Drained;
import io.ottla.bench.soak.history.Event.OffsetInDoubt;
import io.ottla.bench.soak.history.Event.Records;
import io.ottla.bench.soak.history.Event.Sent;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The first pass: the place of each record, and the outcome of each transaction. Reports places that contradict. */
final class Facts {
    private final Findings findings;
    private final Map<Long, Write> writes = new LinkedHashMap<>();
    private final Map<Long, Transaction> transactions = new HashMap<>();
    private final Map<String, NavigableMap<Long, Write>> places = new TreeMap<>();
    private final Map<String, Created> logs = new HashMap<>();
    private final Set<OffsetInDoubt> doubts = new HashSet<>();
    private long drainedLine;

    Facts(Findings findings) {
        this.findings = findings;
    }

    void learn(Entry entry) {
        Event event = entry.event();
        if (event instanceof Sent sent) {
            Transaction transaction = sent.transaction() == Event.NONE ? null : transaction(sent.transaction());
            writes.put(sent.id(), new Write(sent, entry, transaction));
        } else if (event instanceof Acked acked) {
            place(writes.get(acked.id()), acked.offset(), entry.line());
        } else if (event instanceof Records records) {
            for (int i = 0; i < records.ids().size(); i++) {
                learnRead(records.log(), records.offsets().get(i), records.ids().get(i), entry.line());
            }
        } else if (event instanceof Committing committing) {
            transaction(committing.transaction()).committingLine = entry.line();
        } else if (event instanceof Committed committed) {
            transaction(committed.transaction()).committedLine = entry.line();
        } else if (event instanceof Created created) {
            logs.put(created.log(), created);
        } else if (event instanceof OffsetInDoubt doubt) {
            doubts.add(doubt);
        } else if (event instanceof Drained) {
            drainedLine = entry.line();
        }
    }

    private Transaction transaction(long id) {
        return transactions.computeIfAbsent(id, unused -> new Transaction());
    }

    private void learnRead(String log, long offset, long id, long line) {
        Write write = writes.get(id);
        if (write == null || !write.sent.log().equals(log)) {
            String text = "offset " + offset + " of " + log + " has a record that was not sent there";
            findings.add(Anomaly.Kind.UNKNOWN_RECORD, text, write == null ? 0 : write.sentLine, line);
            return;
        }
        place(write, offset, line);
        if (write.readLine > 0) {
            return;
        }
        write.readLine = line;
        if (!write.mayShowAt(line)) {
            findings.add(Anomaly.Kind.ABORTED_READ, write + " was read without a commit", write.sentLine, line);
        } else if (write.transaction != null && write.transaction.readLine == 0) {
            write.transaction.readLine = line;
        }
    }

    private void place(Write write, long offset, long line) {
        if (write.placedLine == 0) {
            write.offset = offset;
            write.placedLine = line;
            Write other = log(write.sent.log()).putIfAbsent(offset, write);
            if (other != null) {
                String text = write + " has the offset of record " + other.sent.id();
                findings.add(Anomaly.Kind.INCONSISTENT_OFFSET, text, other.placedLine, line);
            }
        } else if (write.offset != offset && !write.isReportedDoubled) {
            write.isReportedDoubled = true;
            String text = write + " is also at offset " + offset;
            findings.add(Anomaly.Kind.DOUBLED_WRITE, text, write.sentLine, write.placedLine, line);
        }
    }

    /** The record with this id; null if nobody sent it. */
    Write write(long id) {
        return writes.get(id);
    }

    Collection<Write> writes() {
        return writes.values();
    }

    /** The records whose offsets are known. Of two with one offset, it has the first. */
    NavigableMap<Long, Write> log(String name) {
        return places.computeIfAbsent(name, unused -> new TreeMap<>());
    }

    /** The owed records from one offset up to another, which is left out. */
    Stream<Write> owed(String log, long from, long to) {
        return from >= to
                ? Stream.empty()
                : log(log).subMap(from, to).values().stream().filter(Write::isOwed);
    }

    Set<String> logNames() {
        return Set.copyOf(logs.keySet());
    }

    Created settings(String log) {
        return logs.get(log);
    }

    boolean isInDoubt(String group, String log, long offset) {
        return doubts.contains(new OffsetInDoubt(group, log, offset));
    }

    /** The line of {@link Drained}, or 0. */
    long drainedLine() {
        return drainedLine;
    }
}
