package io.ottla.broker.api.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.ReplicatedTopic;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.replica.FollowerId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A follower in sync asks for records that are no longer in memory. */
class ColdFollowerFetchTest {
    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final ReplicatedTopic topic = new ReplicatedTopic(broker, 1, 1, 2);

    @Test
    void itSharesNoLoadWithAFollowerThatMayBePaced() {
        broker.call(
                topic.requests.produce,
                Requests.PRODUCE,
                Requests.produceRequest(1, ReplicatedTopic.NAME, 0, Records.batch(broker.nowMs(), "a")));
        Partition partition = broker.partition(ReplicatedTopic.NAME, 0);
        partition.log().coldReads().distrust();
        for (FollowerId id : List.of(ReplicatedTopic.THREE, ReplicatedTopic.TWO)) {
            SessionClient follower = new SessionClient(topic.requests, id);
            follower.seek(partition, 0);
            follower.send();
            broker.turnShards();
        }
        assertThat(broker.flushesDue()).isEqualTo(2);
    }
}
