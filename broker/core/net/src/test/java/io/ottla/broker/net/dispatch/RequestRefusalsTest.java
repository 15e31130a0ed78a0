package io.ottla.broker.net.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.net.Attachments;
import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.refusal.Refusals;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.JoinGroupRequest;
import io.ottla.wire.message.JoinGroupResponse;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** An error in a response counts against the client or against the broker, depending on who has caused it. */
class RequestRefusalsTest {
    private static final short SERVER_ERROR = ErrorCode.UNKNOWN_SERVER_ERROR.code();

    private static List<String> causesOf(ApiMessage request, ApiMessage response) {
        var nowMs = new AtomicLong();
        var refusals = new Refusals(new MetricsRegistry(), nowMs::get);
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        var connection = new ConnectionInfo(1, "OUTSIDE", address, address, new Attachments(refusals, "SSL"));
        var context =
                new RequestContext(connection, Principal.ANONYMOUS, (short) 9, 1, "node-2", 0, 0, Access.UNLIMITED);
        // Some causes count only if they are repeated.
        while (nowMs.addAndGet(1_000) < 30_000) {
            RequestRefusals.note(context, request, response, id -> null);
        }
        return refusals.recent().stream()
                .map(tally -> tally.latest().cause().id())
                .toList();
    }

    private static FetchResponse fetched(ErrorCode... errors) {
        var partitions = Arrays.stream(errors)
                .map(error -> new FetchResponse.PartitionData().errorCode(error.code()))
                .toList();
        return new FetchResponse()
                .responses(List.of(
                        new FetchResponse.FetchableTopicResponse().topic("t").partitions(partitions)));
    }

    /** The exception stays on the shard, and the handler only gets the error. */
    @Test
    void aShardThatFailsInAWriteOrAReadIsAFailureOfTheBroker() {
        var partition = new ProduceResponse.PartitionProduceResponse().errorCode(SERVER_ERROR);
        var topic = new ProduceResponse.TopicProduceResponse().name("t").partitionResponses(List.of(partition));

        assertThat(causesOf(new ProduceRequest(), new ProduceResponse().responses(List.of(topic))))
                .containsExactly("broker-failed");
        assertThat(causesOf(new FetchRequest(), fetched(ErrorCode.UNKNOWN_SERVER_ERROR)))
                .containsExactly("broker-failed");
    }

    @Test
    void aServerErrorThatAClientCanCauseBlamesNeitherSide() {
        assertThat(causesOf(new FetchRequest().isolationLevel((byte) 7), fetched(ErrorCode.UNKNOWN_SERVER_ERROR)))
                .containsExactly("server-error");
        assertThat(causesOf(new JoinGroupRequest(), new JoinGroupResponse().errorCode(SERVER_ERROR)))
                .containsExactly("server-error");
    }

    /** A mirror keeps asking for this topic, which the source creates only for its first group. */
    @Test
    void askingForAnInternalTopicBeforeItsFirstUseIsNoMistake() {
        assertThat(causesOf(new MetadataRequest(), lacking("__consumer_offsets")))
                .isEmpty();
        assertThat(causesOf(new MetadataRequest(), lacking("ordres"))).containsExactly("topic-missing");
    }

    private static MetadataResponse lacking(String name) {
        var topic = new MetadataResponse.MetadataResponseTopic()
                .name(name)
                .errorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
        return new MetadataResponse().topics(List.of(topic));
    }

    @Test
    void aReplicaIsNoClient() {
        FetchResponse response = fetched(ErrorCode.OFFSET_OUT_OF_RANGE, ErrorCode.UNKNOWN_SERVER_ERROR);
        var state = new FetchRequest.ReplicaState().replicaId(2);

        assertThat(causesOf(new FetchRequest().replicaId(2), response)).isEmpty();
        assertThat(causesOf(new FetchRequest().replicaState(state), response)).isEmpty();
    }
}
