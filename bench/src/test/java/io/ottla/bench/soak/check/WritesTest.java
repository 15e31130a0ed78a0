package io.ottla.bench.soak.check;

import static io.ottla.bench.soak.check.Script.COPIES;
import static io.ottla.bench.soak.check.Script.LOG;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.bench.soak.check.Anomaly.Kind;
import io.ottla.bench.soak.history.Event;
import io.ottla.bench.soak.history.Event.OldRecordsChanged;
import io.ottla.bench.soak.history.Event.Positioned;
import io.ottla.bench.soak.history.Event.Reached;
import io.ottla.bench.soak.history.Event.Read;
import io.ottla.bench.soak.history.Event.Starts;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Plants the anomalies of single records in histories. */
class WritesTest {
    private final Script script = new Script();

    @Test
    void recordsWithUnknownOutcomesMayBeStoredOrNot() {
        long first = script.write(0);
        script.fail();
        long stored = script.fail();
        script.send(Event.NONE);
        long last = script.write(2);
        script.read(LOG, 0, first, 1, stored, 2, last);
        script.add(new Reached("reader", LOG, Long.MAX_VALUE));
        script.assertClean();
    }

    @Test
    void anAcknowledgedRecordThatNobodyReadsIsLost() {
        script.write(0);
        script.assertOnly(Kind.LOST_WRITE, script.lastLine());
    }

    @Test
    void aChangeOfTheOldRecordsIsALoss() {
        script.assertOnly(Kind.LOST_WRITE, script.add(new OldRecordsChanged(LOG)));
    }

    @Test
    void aRecordThatALaterReaderPassesOverIsLost() {
        long first = script.write(0);
        long ack = script.lastLine();
        long second = script.write(1);
        script.read(LOG, 0, first, 1, second);
        script.assertOnly(Kind.LOST_WRITE, ack, script.read(LOG, 1, second));
    }

    @Test
    void aRecordWithAnUnknownOutcomeIsOwedOnceItWasRead() {
        long sight = script.read(LOG, 0, script.fail());
        script.add(new Positioned("last", LOG, 0));
        script.assertOnly(Kind.LOST_WRITE, sight, script.add(new Reached("last", LOG, Long.MAX_VALUE)));
    }

    @Test
    void aLogThatStartsAfterAYoungRecordHasLostIt() {
        script.read(LOG, 0, script.write(0));
        script.pass(Script.RETENTION_MS - 2_000);
        script.assertOnly(Kind.LOST_WRITE, script.add(new Starts(LOG, 1)));
    }

    @Test
    void anOldRecordMayExpire() {
        script.read(LOG, 0, script.write(0));
        script.pass(Script.RETENTION_MS);
        script.add(new Starts(LOG, 1));
        script.add(new Positioned("last", LOG, 1));
        script.add(new Reached("last", LOG, Long.MAX_VALUE));
        script.assertClean();
    }

    @Test
    void aRecordAtTwoOffsetsIsDoubled() {
        long id = script.fail();
        script.assertOnly(Kind.DOUBLED_WRITE, script.read(LOG, 0, id, 1, id));
    }

    @Test
    void aWritersLaterRecordAtAnEarlierOffsetIsReordered() {
        long first = script.write(1);
        long ack = script.lastLine();
        script.read(LOG, 0, script.write(0), 1, first);
        script.assertOnly(Kind.REORDERED_WRITE, ack);
    }

    @Test
    void twoWritersHaveNoCommonOrder() {
        long first = script.write(1);
        long other = script.acked(script.send("other", LOG, Event.NONE, false, Event.NONE, Event.NONE), 0);
        script.read(LOG, 0, other, 1, first);
        script.assertClean();
    }

    @Test
    void aRecordInThePlaceOfAnotherIsInconsistentAndALoss() {
        script.read(LOG, 0, script.write(0));
        long line = script.read(LOG, 0, script.fail());
        assertThat(script.anomalies())
                .allMatch(anomaly -> anomaly.lines().contains(line))
                .extracting(Anomaly::kind)
                .containsExactly(Kind.INCONSISTENT_OFFSET, Kind.LOST_WRITE);
    }

    @Test
    void aDamagedRecordIsUnknown() {
        script.assertOnly(Kind.UNKNOWN_RECORD, script.read(LOG, 0, Event.NONE));
    }

    @Test
    void aRecordInAnotherLogIsUnknown() {
        script.assertOnly(Kind.UNKNOWN_RECORD, script.read(COPIES, 0, script.fail()));
    }

    @Test
    void aReaderThatGetsAnOffsetAgainHasGoneBack() {
        long id = script.write(0);
        long first = script.read(LOG, 0, id);
        script.assertOnly(Kind.OFFSET_GOES_BACK, first, script.add(new Read("reader", LOG, List.of(0L), List.of(id))));
    }

    @Test
    void allAnomaliesAreCountedAndAFewAreKept() {
        LongStream.range(0, 500).forEach(script::write);
        assertThat(script.anomalies()).hasSize(10);
        assertThat(script.judge().findings().counts()).isEqualTo(Map.of(Kind.LOST_WRITE, 500L));
    }
}
