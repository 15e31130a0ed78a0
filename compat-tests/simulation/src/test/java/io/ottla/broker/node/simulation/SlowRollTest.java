package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.partition.AppendReply;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.storage.producer.Verification;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** A disk turns very slow, and a shard first meets it in a roll. The rest of that turn must not wait for the disk. */
final class SlowRollTest {
    private static final int WRITE_MS = 2_000;
    /** Enough for ten segments. */
    private static final int BATCHES = 30;

    private static final short ACKS_OF_LEADER = 1;

    @Test
    void onlyTheFirstRollOfATurnWaitsForTheDisk() {
        try (ScriptedPartition script = new ScriptedPartition(1)) {
            script.fill(1);
            SimulatedProcess leader = script.node(script.state().leader());
            Partition partition = leader.partition(script.id());
            ShardWiring wiring = leader.service().orElseThrow().partitions().wiringOf(partition.name());
            List<AppendReply> replies = new ArrayList<>();
            AtomicBoolean areStaged = new AtomicBoolean();

            leader.threads().speed.set(partition.log().folder().getParent(), WRITE_MS);
            wiring.shard().sendEvenIfFull(turn -> {
                for (int i = 0; i < BATCHES; i++) {
                    ByteBuffer batch = script.batch("key " + i).build();
                    wiring.appends()
                            .append(partition, batch, Verification.NO_TICKET, ACKS_OF_LEADER, turn, replies::add);
                }
                areStaged.set(true);
            });
            leader.wake();

            script.cluster.runUntil("all batches are staged", 5 * WRITE_MS, areStaged::get);
            leader.threads().speed.heal();
            script.await("all batches are written", () -> replies.size() == BATCHES);
            assertThat(partition.log().logEndOffset()).isEqualTo(1 + BATCHES);
        }
    }
}
