package io.ottla.bench.soak.check;

import static io.ottla.bench.soak.check.Script.COPIES;
import static io.ottla.bench.soak.check.Script.LOG;

import io.ottla.bench.soak.check.Anomaly.Kind;
import io.ottla.bench.soak.history.Event;
import io.ottla.bench.soak.history.Event.Committing;
import io.ottla.bench.soak.history.Event.Copying;
import org.junit.jupiter.api.Test;

/** Plants the anomalies of transactions in histories, also of those that copy records. */
class TransactionsTest {
    private static final long TRANSACTION = 1_000;

    private final Script script = new Script();

    private long write(long offset) {
        return script.acked(script.send(TRANSACTION), offset);
    }

    private long copy(long source) {
        return script.send("copier", COPIES, Event.NONE, false, Event.NONE, source);
    }

    @Test
    void aTransactionWithAnUnknownOutcomeMayShowWhole() {
        long first = write(0);
        long second = write(1);
        script.add(new Committing(TRANSACTION));
        script.read(LOG, 0, first, 1, second);
        script.assertClean();
    }

    @Test
    void aTransactionWithAnUnknownOutcomeMayBeMissingWhole() {
        write(0);
        write(1);
        script.add(new Committing(TRANSACTION));
        script.read(LOG, 3, script.write(3));
        script.assertClean();
    }

    @Test
    void aTransactionThatShowsInPartIsTorn() {
        long first = write(0);
        write(1);
        long ack = script.lastLine();
        script.add(new Committing(TRANSACTION));
        script.assertOnly(Kind.TORN_TRANSACTION, ack, script.read(LOG, 0, first));
    }

    @Test
    void aCommittedTransactionThatIsMissingIsLost() {
        write(0);
        script.assertOnly(Kind.LOST_WRITE, script.commit(TRANSACTION));
    }

    @Test
    void aRecordOfATransactionWithoutACommitIsAnAbortedRead() {
        long first = write(0);
        write(1);
        script.assertOnly(Kind.ABORTED_READ, script.read(LOG, 0, first));
    }

    @Test
    void aReadBeforeTheCommitIsAnAbortedRead() {
        long line = script.read(LOG, 0, write(0));
        script.commit(TRANSACTION);
        script.assertOnly(Kind.ABORTED_READ, line);
    }

    @Test
    void copiesThatNobodySeesDoNotCount() {
        script.add(new Copying(LOG, COPIES));
        long source = script.write(0);
        script.read(LOG, 0, source);
        copy(source);
        script.read(COPIES, 2, copy(source));
        script.assertClean();
    }

    @Test
    void aSecondCopyIsDoubled() {
        script.add(new Copying(LOG, COPIES));
        long source = script.write(0);
        script.read(LOG, 0, source);
        script.assertOnly(Kind.DOUBLED_WRITE, script.read(COPIES, 0, copy(source), 1, copy(source)));
    }

    @Test
    void aRecordWithoutACopyIsLost() {
        script.add(new Copying(LOG, COPIES));
        long source = script.write(0);
        long ack = script.lastLine();
        script.read(LOG, 0, source);
        copy(source);
        script.assertOnly(Kind.LOST_WRITE, ack);
    }

    @Test
    void copiesInAnotherOrderAreReordered() {
        script.add(new Copying(LOG, COPIES));
        long first = script.write(0);
        long second = script.write(1);
        script.read(LOG, 0, first, 1, second);
        script.assertOnly(Kind.REORDERED_WRITE, script.read(COPIES, 0, copy(second), 1, copy(first)));
    }

    @Test
    void aCopyOfAnAbortedRecordIsAnAbortedRead() {
        script.add(new Copying(LOG, COPIES));
        long copy = copy(write(0));
        long sent = script.lastLine();
        script.read(COPIES, 0, copy);
        script.assertOnly(Kind.ABORTED_READ, sent);
    }
}
