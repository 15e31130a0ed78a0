package io.ottla.bench.soak.check;

import static io.ottla.bench.soak.check.Script.KEYS;

import io.ottla.bench.soak.check.Anomaly.Kind;
import io.ottla.bench.soak.history.Event;
import io.ottla.bench.soak.history.Event.Failed;
import io.ottla.bench.soak.history.Event.Scanned;
import org.junit.jupiter.api.Test;

/** Plants the anomalies of compacted logs in histories. */
class KeysTest {
    private static final long KEY = 7;
    private static final long TRANSACTION = 1_000;

    private final Script script = new Script();
    private final long value = script.acked(send(false, Event.NONE), 0);
    private final long valueAck = script.lastLine();

    private long send(boolean isTombstone, long transaction) {
        return script.send("writer", KEYS, KEY, isTombstone, transaction, Event.NONE);
    }

    private long scan(long end, long... pairs) {
        return script.add(new Scanned(KEYS, end, Script.every(pairs, 0), Script.every(pairs, 1)));
    }

    @Test
    void compactionMayRemoveAValueAndThenItsTombstone() {
        long tombstone = script.acked(send(true, Event.NONE), 1);
        scan(1, 0, value);
        scan(2, 0, value, 1, tombstone);
        scan(2, 1, tombstone);
        scan(2);
        script.assertClean();
    }

    @Test
    void aValueWithoutItsTombstoneHasReturned() {
        script.acked(send(true, Event.NONE), 1);
        long ack = script.lastLine();
        scan(2);
        long line = scan(2, 0, value);
        scan(2, 0, value);
        script.assertOnly(Kind.DELETED_KEY_RETURNS, ack, line);
    }

    @Test
    void aTombstoneWithAnUnknownOutcomeMayDeleteOrNot() {
        script.add(new Failed(send(true, Event.NONE), "TimeoutException"));
        scan(5, 0, value);
        scan(5);
        script.assertClean();
    }

    @Test
    void aMissingKeyIsLost() {
        script.assertOnly(Kind.LOST_WRITE, valueAck, scan(1));
    }

    @Test
    void anOlderValueShowsThatTheLastIsLost() {
        script.acked(send(false, Event.NONE), 1);
        script.assertOnly(Kind.LOST_WRITE, script.lastLine(), scan(2, 0, value));
    }

    @Test
    void anAbortedTombstoneIsNoExcuse() {
        script.acked(send(true, TRANSACTION), 1);
        script.assertOnly(Kind.LOST_WRITE, valueAck, scan(3));
    }

    /** A transaction that hangs would hide all later records from the scans. */
    @Test
    void scansMustNotEndBeforeARecordForMinutes() {
        script.pass(300_000);
        scan(0);
        script.pass(1);
        long late = scan(0);
        scan(0);
        scan(1, 0, value);

        script.assertOnly(Kind.NO_PROGRESS, valueAck, late);
    }

    @Test
    void aLogWithoutScansFails() {
        script.pass(300_001);

        script.assertOnly(Kind.NO_PROGRESS, valueAck);
    }
}
