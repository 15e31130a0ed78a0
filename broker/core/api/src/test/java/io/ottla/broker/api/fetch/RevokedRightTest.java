package io.ottla.broker.api.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.security.acl.GivenRights;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the rights that a fetch needs. A client may lose the right to read a topic, and then gets no more records. A
 * follower needs a right to the cluster instead.
 */
class RevokedRightTest {
    private final SimulatedBroker broker = SimulatedBroker.start(3);
    private final Requests requests = new Requests(broker);
    private final GivenRights rights = new GivenRights();

    @BeforeEach
    void createTopic() {
        broker.createTopic("topic", 1);
        broker.access = rights;
    }

    private static ErrorCode error(FetchResponse response) {
        return ErrorCode.forCode(Requests.only(response).errorCode());
    }

    @Test
    void aRememberedPartitionOfASessionIsRefused() {
        requests.appendAll("topic", 0, "a");
        FetchResponse opened = broker.call(
                requests.fetch,
                Requests.FETCH,
                Requests.fetchRequest("topic", Requests.at(0, 0)).sessionEpoch(0));
        assertThat(error(opened)).isEqualTo(ErrorCode.NONE);
        assertThat(opened.sessionId()).isNotZero();

        rights.deny("topic");
        FetchResponse next = broker.call(
                requests.fetch,
                Requests.FETCH,
                new FetchRequest()
                        .sessionId(opened.sessionId())
                        .sessionEpoch(1)
                        .minBytes(1)
                        .maxBytes(1 << 20));

        assertThat(error(next)).isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
        assertThat(Requests.only(next).records().sizeInBytes()).isZero();
    }

    @Test
    void aWaitingFetchGetsNoRecordsAfterTheRightIsRevoked() {
        Answered<FetchResponse> waiting = requests.sendFetch(
                Requests.fetchRequest("topic", Requests.at(0, 0)).maxWaitMs(500));
        broker.settle();
        assertThat(waiting.isAnswered()).isFalse();

        rights.deny("topic");
        // The producer may write, because new requests are no longer checked with "rights". The waiting fetch still is.
        broker.access = Access.UNLIMITED;
        requests.append("topic", 0, Records.batch(broker.nowMs(), "a"));

        assertThat(error(waiting.response())).isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
        assertThat(Requests.only(waiting.response()).records().sizeInBytes()).isZero();
    }

    @Test
    void aFollowerNeedsARightToTheCluster() {
        requests.appendAll("topic", 0, "a");
        rights.deny(ResourceKind.CLUSTER_NAME);

        FetchRequest fetch = Requests.fetchRequest("topic", Requests.at(0, 0));
        assertThat(error(broker.call(requests.fetch, Requests.FETCH, fetch))).isEqualTo(ErrorCode.NONE);
        assertThat(error(broker.call(requests.fetch, Requests.FETCH, fetch.replicaId(7))))
                .isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
    }
}
