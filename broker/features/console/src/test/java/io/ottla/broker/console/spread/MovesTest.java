package io.ottla.broker.console.spread;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.DescribeLogDirsResponse;
import io.ottla.wire.message.ListPartitionReassignmentsResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the progress of a partition that moves from brokers 1 and 2 to brokers 3 and 4. */
class MovesTest {
    /** @param sizes the size of the log on each broker that answers */
    private record Brokers(Map<Integer, Integer> sizes) implements BrokerCalls {
        @Override
        public ApiMessage send(int id, Call call) throws IOException {
            if (!sizes.containsKey(id)) {
                throw new IOException("not running");
            }
            var log = new DescribeLogDirsResponse.DescribeLogDirsPartition().partitionSize(sizes.get(id));
            var topic =
                    new DescribeLogDirsResponse.DescribeLogDirsTopic().name("t").partitions(List.of(log));
            var folder = new DescribeLogDirsResponse.DescribeLogDirsResult().topics(List.of(topic));
            return new DescribeLogDirsResponse().results(List.of(folder));
        }
    }

    private static String page(Map<Integer, Integer> sizes) {
        var move = new ListPartitionReassignmentsResponse.OngoingPartitionReassignment()
                .replicas(List.of(3, 4, 1, 2))
                .addingReplicas(List.of(3, 4));
        var moving = Reply.of(Map.of(new TopicPartition("t", 0), move), ErrorCode.NONE.code(), null);
        return Moves.addTo(new JsonObject(), moving, new Brokers(sizes)).toString();
    }

    @Test
    void eachNewReplicaCountsUpToTheSizeOfTheOldOnes() {
        assertThat(page(Map.of(2, 100, 3, 30, 4, 120))).contains("\"totalBytes\":200,\"copiedBytes\":130");
    }

    @Test
    void aSilentBrokerMakesTheProgressUnknown() {
        assertThat(page(Map.of(1, 100, 3, 30))).contains("\"totalBytes\":200,\"copiedBytes\":null");
        assertThat(page(Map.of(3, 30, 4, 30))).contains("\"totalBytes\":null,\"copiedBytes\":null");
    }
}
