package io.ottla.bench.soak.check;

import static io.ottla.bench.soak.check.Script.LOG;

import io.ottla.bench.soak.check.Anomaly.Kind;
import io.ottla.bench.soak.history.Event;
import io.ottla.bench.soak.history.Event.Accepted;
import io.ottla.bench.soak.history.Event.Accepting;
import io.ottla.bench.soak.history.Event.Created;
import io.ottla.bench.soak.history.Event.Delivered;
import io.ottla.bench.soak.history.Event.OffsetInDoubt;
import io.ottla.bench.soak.history.Event.OffsetStored;
import io.ottla.bench.soak.history.Event.Positioned;
import io.ottla.bench.soak.history.Event.Read;
import io.ottla.bench.soak.history.Event.Resuming;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Plants the anomalies of consumer groups and share groups in histories. */
class GroupsTest {
    private static final String GROUP = "group";

    private final Script script = new Script();
    private final List<Long> ids = List.of(script.write(0), script.write(1), script.write(2));

    GroupsTest() {
        script.read(LOG, 0, ids.get(0), 1, ids.get(1), 2, ids.get(2));
    }

    private long resume(String member, long offset) {
        script.add(new Resuming(member, GROUP, LOG));
        return script.add(new Positioned(member, LOG, offset));
    }

    /** The first member reads two records, and commits them. */
    private long readAndCommit() {
        resume("a", 0);
        script.add(new Read("a", LOG, List.of(0L, 1L), ids.subList(0, 2)));
        return script.add(new OffsetStored(GROUP, LOG, 2));
    }

    private long deliver(String worker, Long... offsets) {
        List<Long> delivered =
                Stream.of(offsets).map(offset -> ids.get(offset.intValue())).toList();
        long line = script.add(new Delivered(worker, GROUP, LOG, List.of(offsets), delivered));
        script.add(new Accepting(GROUP, LOG, List.of(offsets)));
        return line;
    }

    private long acceptAll() {
        deliver("a", 0L, 1L, 2L);
        return script.add(new Accepted("a", GROUP, LOG, List.of(0L, 1L, 2L)));
    }

    @Test
    void aGroupMayResumeAtItsCommit() {
        readAndCommit();
        resume("b", 2);
        script.assertClean();
    }

    @Test
    void aGroupThatResumesBeforeItsCommitHasGoneBack() {
        script.assertOnly(Kind.OFFSET_GOES_BACK, readAndCommit(), resume("b", 1));
    }

    @Test
    void aCommitInDoubtMayArriveLate() {
        script.add(new OffsetInDoubt(GROUP, LOG, 1));
        readAndCommit();
        resume("b", 1);
        script.assertClean();
    }

    @Test
    void aCommitThatIsConfirmedAfterTheQuestionIsNotYetDue() {
        script.add(new Resuming("b", GROUP, LOG));
        readAndCommit();
        script.add(new Positioned("b", LOG, 0));
        script.assertClean();
    }

    @Test
    void aGroupThatResumesAfterAnUnreadRecordSkips() {
        readAndCommit();
        script.assertOnly(Kind.GROUP_SKIPS, resume("b", 3));
    }

    @Test
    void aShareRecordMayComeAgainWithoutAConfirmation() {
        deliver("a", 0L, 1L, 2L);
        script.pass(100_000);
        deliver("a", 1L);
        script.assertClean();
    }

    @Test
    void aShareRecordThatNobodyAcceptsIsLost() {
        deliver("a", 0L, 2L);
        script.add(new Delivered("a", GROUP, LOG, List.of(1L), List.of(ids.get(1))));
        script.assertOnly(Kind.SHARE_RECORD_LOST);
    }

    @Test
    void aWorkerMustNotGetItsConfirmedRecordAgain() {
        script.assertOnly(Kind.SHARE_RECORD_REDELIVERED, acceptAll(), deliver("a", 1L));
    }

    @Test
    void anotherWorkerMayGetAConfirmedRecordOnlyForAWhile() {
        long confirmation = acceptAll();
        script.pass(ShareCheck.OTHERS_LAG_MS);
        deliver("b", 0L);
        script.pass(1);
        script.assertOnly(Kind.SHARE_RECORD_REDELIVERED, confirmation, deliver("b", 1L));
    }

    @Test
    void aPartitionThatNoWorkerEverGotIsLost() {
        acceptAll();
        script.add(new Created("plain-1", false, Script.RETENTION_MS));
        long id = script.acked(script.send("writer", "plain-1", Event.NONE, false, Event.NONE, Event.NONE), 0);
        script.read("plain-1", 0, id);

        script.assertOnly(Kind.SHARE_RECORD_LOST);
    }
}
