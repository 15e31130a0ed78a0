package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a message whose leader changes is never called refused if it may be stored. */
class LeaderChangesTest {
    private static final class VirtualClock implements ClientClock {
        private long nowMs;

        @Override
        public long nowMs() {
            return nowMs;
        }

        @Override
        public long steadyMs() {
            return nowMs;
        }

        @Override
        public void sleep(long ms) {
            nowMs += ms;
        }
    }

    private static LeaderChanges at(BrokerCalls brokers) {
        return new LeaderChanges(brokers, new VirtualClock());
    }

    private static ProduceResponse response(ErrorCode error) {
        return new ProduceResponse()
                .responses(List.of(new ProduceResponse.TopicProduceResponse()
                        .partitionResponses(
                                List.of(new ProduceResponse.PartitionProduceResponse().errorCode(error.code())))));
    }

    @ParameterizedTest
    @CsvSource({"NOT_LEADER_OR_FOLLOWER", "REQUEST_TIMED_OUT", "NOT_ENOUGH_REPLICAS_AFTER_APPEND"})
    void anErrorAfterTheAppendSaysThatTheMessageMayBeStored(ErrorCode error) {
        assertThatThrownBy(() -> at((broker, call) -> response(error)).sendOnce(2, new ProduceRequest()))
                .hasMessageStartingWith("The message may have been stored");
    }

    @Test
    void aLostConnectionSaysThatTheMessageMayBeStored() {
        BrokerCalls dying = (broker, call) -> {
            throw new IOException("Connection reset");
        };

        assertThatThrownBy(() -> at(dying).sendOnce(2, new ProduceRequest()))
                .hasMessageStartingWith("The message may have been stored");
    }

    @Test
    void anErrorBeforeTheAppendIsPassedOn() throws Refusal {
        var answer =
                at((broker, call) -> response(ErrorCode.NOT_ENOUGH_REPLICAS)).sendOnce(2, new ProduceRequest());

        assertThat(answer.errorCode()).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS.code());
    }

    @Test
    void theWaitForALeaderEnds() {
        var topic = new MetadataResponse.MetadataResponseTopic()
                .name("orders")
                .partitions(List.of(new MetadataResponse.MetadataResponsePartition().leaderId(-1)));

        assertThatThrownBy(() -> at((broker, call) -> new MetadataResponse().topics(List.of(topic)))
                        .awaitLeader(topic, 0))
                .hasMessage("Nothing was sent: orders-0 has no leader");
    }
}
