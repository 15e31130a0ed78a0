package io.ottla.bench.soak.check;

import io.ottla.bench.soak.history.Entry;
import io.ottla.bench.soak.history.Event;
import io.ottla.bench.soak.history.Event.Sent;

/** A record that was sent, and what the whole history tells about it. A line is 0 if there is no such event. */
final class Write {
    final Sent sent;
    final long sentLine;
    final long sentMs;

    /** Null outside a transaction. */
    final Transaction transaction;

    /** The offset in its acknowledgement or first read, which is in {@code placedLine}. */
    long offset = Event.NONE;

    long placedLine;
    long readLine;
    boolean isReportedMissing;
    boolean isReportedDoubled;

    Write(Sent sent, Entry entry, Transaction transaction) {
        this.sent = sent;
        this.sentLine = entry.line();
        this.sentMs = entry.timeMs();
        this.transaction = transaction;
    }

    /** Tells if readers have to get the record. */
    boolean isOwed() {
        return owedLine() > 0;
    }

    /** The line from which the record is owed. */
    long owedLine() {
        return transaction == null ? placedLine : transaction.proofLine();
    }

    /** Tells if a reader is allowed to get the record at this line. */
    boolean mayShowAt(long line) {
        return transaction == null || (transaction.committingLine > 0 && transaction.committingLine < line);
    }

    /** Reports, once, that the record is missing although it is owed. */
    void reportMissing(Findings findings, String how, long line) {
        if (!isReportedMissing) {
            isReportedMissing = true;
            boolean isTorn = transaction != null && transaction.readLine > 0;
            findings.add(
                    isTorn ? Anomaly.Kind.TORN_TRANSACTION : Anomaly.Kind.LOST_WRITE,
                    this + " " + how + (isTorn ? ", but its transaction was read" : ""),
                    sentLine,
                    placedLine,
                    transaction == null ? 0 : transaction.proofLine(),
                    line);
        }
    }

    @Override
    public String toString() {
        return "record " + sent.id() + " of " + sent.log() + (placedLine > 0 ? " at offset " + offset : "");
    }
}
