package io.ottla.broker.coordinator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.runtime.Diary.Command;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.shard.FullInbox;
import io.ottla.broker.shard.Shard;
import io.ottla.wire.api.ErrorCode;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Tests that coordinators load, are replaced and stop although the inbox of their shard is full. A {@link Diary} is a
 * simple coordinator for tests, which stores a word under each name.
 */
class FullShardTest {
    private final DiaryBroker diaries = DiaryBroker.start();
    private final Shard shard = diaries.broker
            .service
            .partitions()
            .ownerOf(diaries.broker.partition(Diary.Kind.TOPIC, 0).name());

    /** The refusal must not be an exception. If another shard sends the request, an exception would end the broker. */
    @Test
    void aNewRequestIsRefused() {
        FullInbox.fill(shard);

        assertThat(diaries.send(new Command.Read("monday"))).hasToString("COORDINATOR_NOT_AVAILABLE");
    }

    @Test
    void coordinatorsCanBeStopped() {
        DiaryBroker.Answer parked = diaries.send(new Command.Wait("door"));
        diaries.broker.settle();
        FullInbox.fill(shard);

        CompletableFuture<Void> stopped = diaries.coordinators.stop();
        diaries.broker.settle();

        assertThat(stopped).isCompleted();
        assertThat(parked).hasToString("NOT_COORDINATOR");
    }

    @Test
    void aBrokenCoordinatorIsReplaced() {
        diaries.ask(new Command.Write("monday", "rain"));
        diaries.coordinators.send("any key", new Command.Wait("door"), new CoordinatorReply<>() {
            @Override
            public void reply(String response) {
                throw new AssertionError(response);
            }

            @Override
            public void reject(ErrorCode error) {
                FullInbox.fill(shard);
            }
        });

        diaries.ask(new Command.DecideOnNonsense());

        assertThat(diaries.ask(new Command.Read("monday"))).isEqualTo("rain");
    }

    @Test
    void aLogThatCannotBeOpenedIsReadLater() {
        diaries.ask(new Command.Write("monday", "rain"));
        SimulatedBroker broker = diaries.broker;
        broker.elect(diaries.topicId, 0, 2);
        allowOpenFiles(0);
        broker.elect(diaries.topicId, 0, SimulatedBroker.NODE_ID);
        assertThat(diaries.ask(new Command.Read("monday"))).isEqualTo("COORDINATOR_LOAD_IN_PROGRESS");
        allowOpenFiles(Integer.MAX_VALUE);

        // Two timers run in the same turn. The first fills the inbox. The second reads the log again.
        shard.send(turn -> turn.timers().at(turn.nowMs() + 500, nowMs -> FullInbox.fill(shard)));
        broker.settle();
        broker.advanceShardsOnly(2_000);
        broker.settle();

        assertThat(diaries.ask(new Command.Read("monday"))).isEqualTo("rain");
    }

    private void allowOpenFiles(int most) {
        diaries.broker
                .service
                .partitions()
                .wiringOf(shard)
                .environment()
                .files()
                .closeAll();
        diaries.broker.disk.limitOpenFiles(most);
    }
}
