package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.follow.lane.ManualLoop;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.shard.Shards;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.ListOffsetsResponse;
import io.ottla.wire.message.ListOffsetsResponse.ListOffsetsTopicResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Tests a follower that asks a leader for an offset of a partition, and gets an answer without this partition. The
 * answer counts as a timeout, so the follower asks again.
 */
class EmptyAnswersOfLeadersTest {
    private static final FollowSettings SETTINGS =
            new FollowSettings(1, 500, 1, 10 << 20, 1 << 20, 1_000, 30_000, false);

    private final Shards shards = Shards.withoutThreads(1, 1_024);

    @Test
    void anAnswerWithoutThePartitionCountsAsATimeout() {
        assertThat(offsetIn(new ListOffsetsResponse())).isInstanceOf(Outcome.TimedOut.class);
        assertThat(offsetIn(new ListOffsetsResponse().topics(List.of(new ListOffsetsTopicResponse()))))
                .isInstanceOf(Outcome.TimedOut.class);
    }

    private Outcome<Long> offsetIn(ListOffsetsResponse response) {
        LeaderConnections leaders = new LeaderConnections(
                new AnswersToShard(shards.all().getFirst(), shards::burst),
                new ManualLoop().lanes(1, () -> new Answering(response), () -> 5),
                SETTINGS);
        List<Outcome<Long>> outcomes = new ArrayList<>();
        leaders.offset(
                2, new TopicPartition("topic", 0), 0, Leaders.End.LATEST, (outcome, turn) -> outcomes.add(outcome));
        shards.all().getFirst().turn(0);
        assertThat(outcomes).hasSize(1);
        return outcomes.getFirst();
    }

    /** Connections to a leader that gives the same answer to each request. */
    private record Answering(Object response) implements PeerCalls {
        @Override
        @SuppressWarnings("unchecked")
        public <R> void call(PeerAddress node, PeerCall<R> call, Consumer<Outcome<R>> then) {
            then.accept(new Outcome.Answered<>((R) response, 7));
        }

        @Override
        public void lookAgain(PeerAddress node) {
            // No address changes here.
        }

        @Override
        public void close() {
            // There is nothing to close.
        }
    }
}
