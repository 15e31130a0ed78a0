package io.ottla.broker.api.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.DecidingController;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.security.acl.GivenRights;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.OffsetCommitRequest;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.ottla.wire.message.OffsetCommitResponse;
import io.ottla.wire.message.TxnOffsetCommitRequest;
import io.ottla.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.ottla.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.ottla.wire.message.TxnOffsetCommitResponse;
import io.ottla.wire.record.metadata.TopicRecord;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests commits of offsets for a topic that was deleted, or that the broker does not know yet. The request names the
 * topic by its id. The answer must be the error for an unknown id. An error for missing rights would end a consumer.
 */
class DeletedTopicCommitTest {
    private static final Uuid MISSING = new Uuid(5, 5);

    private final ClusterImage image = ClusterImage.empty("cluster");

    private static RequestContext context(int version) {
        GivenRights rights = new GivenRights();
        // The deleted topic has an empty name here. The client has no rights to this name.
        rights.deny("");
        return new RequestContext(
                Calls.CONNECTION, Principal.ANONYMOUS, (short) version, 1, "test", 100, 1_000, rights);
    }

    private static OffsetCommitRequest consumerRequest() {
        return new OffsetCommitRequest()
                .groupId("group")
                .topics(List.of(new OffsetCommitRequestTopic()
                        .topicId(MISSING)
                        .partitions(List.of(new OffsetCommitRequestPartition()))));
    }

    @Test
    void offsetsOfAConsumerGetTheErrorForAnUnknownId() {
        OffsetCommitResponse response = Calls.call(
                new OffsetCommitHandler(null, () -> image), context(10), consumerRequest(), OffsetCommitResponse::read);

        assertThat(response.topics().getFirst().partitions().getFirst().errorCode())
                .isEqualTo(ErrorCode.UNKNOWN_TOPIC_ID.code());
    }

    @Test
    void offsetsOfATransactionGetTheErrorForAnUnknownId() {
        TxnOffsetCommitRequest request = new TxnOffsetCommitRequest()
                .transactionalId("id")
                .groupId("group")
                .topics(List.of(new TxnOffsetCommitRequestTopic()
                        .topicId(MISSING)
                        .partitions(List.of(new TxnOffsetCommitRequestPartition()))));

        TxnOffsetCommitResponse response = Calls.call(
                new TxnOffsetCommitHandler(null, () -> image, null),
                context(6),
                request,
                TxnOffsetCommitResponse::read);

        assertThat(response.topics().getFirst().partitions().getFirst().errorCode())
                .isEqualTo(ErrorCode.UNKNOWN_TOPIC_ID.code());
    }

    /** The broker learns of the topic after it has checked the client's rights. */
    @Test
    void aTopicThatAppearsAfterTheCheckOfTheRightsStaysUnknown() {
        DecidingController controller = new DecidingController(BrokerConfigs.of(Map.of()));
        controller.apply(new TopicRecord().name("new").topicId(MISSING));
        Iterator<ClusterImage> images = List.of(image, controller.image()).iterator();

        OffsetCommitResponse response = Calls.call(
                new OffsetCommitHandler(null, images::next),
                context(10),
                consumerRequest(),
                OffsetCommitResponse::read);

        assertThat(response.topics().getFirst().partitions().getFirst().errorCode())
                .isEqualTo(ErrorCode.UNKNOWN_TOPIC_ID.code());
    }
}
