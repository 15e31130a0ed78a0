package io.ottla.broker.data.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.shard.Shard;
import io.ottla.wire.io.Uuid;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests how changes of in-sync replicas are sent to the active controller. */
class InSyncChangesTest {
    private static final Uuid TOPIC = new Uuid(1, 1);
    private static final int INBOX_CAPACITY = 1 << 10;

    private final Shard shard = new Shard(0, INBOX_CAPACITY);
    private final List<List<InSyncChange>> requests = new ArrayList<>();
    private final Queue<Consumer<List<InSyncAnswer>>> unanswered = new ArrayDeque<>();
    private final InSyncChanges changes = new InSyncChanges(shard, (sent, answers) -> {
        requests.add(sent.stream().map(InSyncChanges.Asked::change).toList());
        unanswered.add(answers);
    });

    private InSyncChange ask(int partition, int leaderEpoch) {
        InSyncChange change = new InSyncChange(leaderEpoch, 1, List.of(), List.of());
        changes.ask(new InSyncChanges.Asked(TOPIC, partition, change, answer -> {}));
        shard.turn(0);
        return change;
    }

    @Test
    void changesWaitForTheAnswerToTheRequestBefore() {
        InSyncChange first = ask(0, 1);
        InSyncChange second = ask(1, 1);
        InSyncChange third = ask(2, 1);
        assertThat(requests).containsExactly(List.of(first));

        unanswered.remove().accept(List.of(new InSyncAnswer.Unsent()));
        shard.turn(1);
        assertThat(requests).containsExactly(List.of(first), List.of(second, third));
    }

    /**
     * A request has only one change for each partition. The controller would refuse a second one. The leader would then
     * wait for newer metadata, perhaps forever.
     */
    @Test
    void aNewerChangeReplacesTheOneThatWaits() {
        ask(0, 1);
        ask(1, 1);
        InSyncChange newer = ask(1, 2);

        unanswered.remove().accept(List.of(new InSyncAnswer.Unsent()));
        shard.turn(1);

        assertThat(requests.getLast()).containsExactly(newer);
    }

    @Test
    void manyChangesAreSplitIntoShortTurnsOfTheController() {
        for (int partition = 0; partition <= 2_500; partition++) {
            ask(partition, 1);
        }

        while (!unanswered.isEmpty()) {
            unanswered.remove().accept(Collections.nCopies(requests.getLast().size(), new InSyncAnswer.Unsent()));
            shard.turn(1);
        }

        assertThat(requests).extracting(List::size).containsExactly(1, 1_000, 1_000, 500);
    }

    /** The leader asks again only after an answer. */
    @Test
    void aChangeThatFindsTheShardFullIsAnsweredAsUnsent() {
        for (int message = 0; message < INBOX_CAPACITY; message++) {
            shard.send(turn -> {});
        }
        List<InSyncAnswer> answers = new ArrayList<>();

        changes.ask(new InSyncChanges.Asked(TOPIC, 0, new InSyncChange(1, 1, List.of(), List.of()), answers::add));

        assertThat(answers).containsExactly(new InSyncAnswer.Unsent());
    }
}
