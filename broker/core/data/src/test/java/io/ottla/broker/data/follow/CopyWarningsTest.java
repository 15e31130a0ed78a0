package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.shard.Shard;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.FetchResponse.FetchableTopicResponse;
import io.ottla.wire.message.FetchResponse.PartitionData;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CopyWarningsTest {
    private static final int PARTITIONS = 30;
    private static final FollowSettings SETTINGS =
            new FollowSettings(SimulatedBroker.NODE_ID, 500, 1, 10 << 20, 1 << 20, 100, 30_000, false);

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Shard shard = broker.shards.all().getFirst();

    @ParameterizedTest
    @ValueSource(ints = {1, PARTITIONS})
    void aShardNamesTwentyPartitionsHoweverManyLeadersRefuse(int leaders) {
        ShardWiring wiring = broker.service.partitions().wiringOf(shard);
        CopyThrottle throttle = new CopyThrottle(broker.service.views()::current);
        var follower = new ShardFollower(
                wiring, new Refusing(), SETTINGS, broker.service::storeRecoveryPoint, throttle, Optional.empty());
        shard.send(turn -> wiring.table().watch(follower, turn));
        Uuid topic = broker.createTopic("topic", PARTITIONS);

        try (LogLines log = new LogLines(ShardFollower.class.getPackageName())) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                broker.elect(topic, partition, 2 + partition % leaders);
            }
            for (int second = 0; second < 15; second++) {
                broker.advance(1_000);
            }

            assertThat(log.warnings()).hasSize(21);
            assertThat(log.warnings().getFirst()).startsWith("Cannot copy ");
            assertThat(log.warnings().getLast()).startsWith("10 more partitions cannot be copied");
        }
    }

    /** Leaders that have not opened their logs yet. */
    private final class Refusing implements Leaders {
        @Override
        public void logStarts(
                int leader, Map<TopicPartition, Integer> leaderEpochs, Receiver<Map<TopicPartition, Long>> then) {}

        @Override
        public void refused(int leader, String why) {}

        @Override
        public Leaders forCatchUp() {
            return this;
        }

        @Override
        public void fetch(int leader, FetchRequest request, Receiver<FetchResponse> then) {
            FetchResponse response = new FetchResponse()
                    .responses(request.topics().stream().map(this::refusal).toList());
            shard.send(turn -> then.accept(new Outcome.Answered<>(response, 17), turn));
        }

        private FetchableTopicResponse refusal(FetchRequest.FetchTopic topic) {
            return new FetchableTopicResponse()
                    .topicId(topic.topicId())
                    .partitions(topic.partitions().stream()
                            .map(asked -> new PartitionData()
                                    .partitionIndex(asked.partition())
                                    .errorCode(ErrorCode.NOT_LEADER_OR_FOLLOWER.code()))
                            .toList());
        }

        @Override
        public void offset(int leader, TopicPartition partition, int leaderEpoch, End end, Receiver<Long> then) {}

        @Override
        public void endOfEpoch(int leader, TopicPartition partition, int leaderEpoch, int epoch, Receiver<Long> then) {}

        @Override
        public void lookAgain(int leader) {}
    }
}
