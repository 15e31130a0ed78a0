package io.ottla.bench.soak.check;

import io.ottla.bench.soak.check.Anomaly.Kind;
import io.ottla.bench.soak.history.Event;
import io.ottla.bench.soak.history.Event.BackupFailed;
import io.ottla.bench.soak.history.Event.Began;
import io.ottla.bench.soak.history.Event.Restored;
import org.junit.jupiter.api.Test;

/** Plants wrong restores in histories. */
class PointsTest {
    private static final long EPOCH_MS = 1_800_000_000_000L;
    private static final long POINT_MS = 10_000;

    private final Script script = new Script();
    private final long first;
    private final long second;
    private final long value;

    PointsTest() {
        script.add(new Began(1, 60_000, EPOCH_MS));
        first = script.write(0);
        second = script.write(1);
        script.read(Script.LOG, 0, first, 1, second);
        value = writeKey(0, false);
    }

    private long writeKey(long offset, boolean isTombstone) {
        return script.acked(script.send("keys", Script.KEYS, 7, isTombstone, Event.NONE, Event.NONE), offset);
    }

    private long restore(String log, long agedMs, long... pairs) {
        script.pass(POINT_MS);
        return script.add(
                new Restored(log, EPOCH_MS + POINT_MS, agedMs, Script.every(pairs, 0), Script.every(pairs, 1)));
    }

    @Test
    void aPointMayLackLaterRecords() {
        script.pass(POINT_MS);
        writeKey(1, true);
        restore(Script.KEYS, 0, 0, value);
        script.assertClean();
    }

    @Test
    void aPointMayLackExpiredRecordsAndDeletedKeys() {
        writeKey(1, true);
        restore(Script.KEYS, 0);
        restore(Script.LOG, Script.RETENTION_MS, 1, second);
        script.assertClean();
    }

    @Test
    void aLogThatEndsEarlyFails() {
        script.assertOnly(Kind.BAD_BACKUP, restore(Script.LOG, Script.RETENTION_MS, 0, first));
    }

    @Test
    void aLogThatBeginsLateFails() {
        script.assertOnly(Kind.BAD_BACKUP, restore(Script.LOG, 0, 1, second));
    }

    @Test
    void aKeyThatWasDeletedOnlyLaterHasToBeThere() {
        script.pass(2 * POINT_MS);
        writeKey(1, true);
        script.assertOnly(Kind.BAD_BACKUP, restore(Script.KEYS, 0));
    }

    @Test
    void aDeletedKeyThatReturnsFails() {
        writeKey(1, true);
        script.assertOnly(Kind.BAD_BACKUP, restore(Script.KEYS, 0, 0, value));
    }

    @Test
    void aRecordWithOtherBytesFails() {
        script.assertOnly(Kind.UNKNOWN_RECORD, restore(Script.LOG, 0, 0, first, 1, Event.NONE));
    }

    @Test
    void aFailedCommandFails() {
        script.assertOnly(Kind.BAD_BACKUP, script.add(new BackupFailed("an object is damaged")));
    }
}
