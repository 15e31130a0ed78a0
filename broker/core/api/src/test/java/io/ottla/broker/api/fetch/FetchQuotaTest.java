package io.ottla.broker.api.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.security.acl.GivenRights;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the quotas of consumers. A client over its quota gets no records, and is throttled. The byte quota allows two
 * batches in ten seconds.
 */
class FetchQuotaTest {
    private static final int BATCHES = 10;

    private final SimulatedBroker broker = SimulatedBroker.start(3);
    private final Requests requests = new Requests(broker);
    private int batchBytes;

    @BeforeEach
    void fillATopic() {
        broker.createTopic("topic", 3);
        for (int batch = 0; batch < BATCHES; batch++) {
            requests.appendAll("topic", 1, "a");
        }
        batchBytes = Records.batch(broker.nowMs(), "a").sizeInBytes();
    }

    private Answered<FetchResponse> fetch(FetchRequest request) {
        Answered<FetchResponse> answered = requests.sendFetch(request);
        broker.settle();
        return answered;
    }

    private Answered<FetchResponse> fetchFrom(long offset) {
        return fetch(Requests.fetchRequest("topic", Requests.at(1, offset)));
    }

    private static int bytes(Answered<FetchResponse> fetched) {
        return Requests.only(fetched.response()).records().sizeInBytes();
    }

    @Test
    void aSingleResponseStopsAtTheQuota() {
        requests.setQuota("consumer_byte_rate", batchBytes / 5.0);

        Answered<FetchResponse> fetched = fetchFrom(0);

        assertThat(bytes(fetched)).isEqualTo(2 * batchBytes);
        assertThat(fetched.throttledMs()).isZero();
    }

    @Test
    void aClientOverItsQuotaGetsAThrottleTimeAndNoRecords() {
        requests.setQuota("consumer_byte_rate", batchBytes / 5.0);
        fetchFrom(0);

        Answered<FetchResponse> over = fetchFrom(2);

        assertThat(over.response().responses()).isEmpty();
        assertThat(over.response().errorCode()).isZero();
        assertThat(over.response().throttleTimeMs()).isPositive();
        assertThat(over.throttledMs()).isEqualTo(over.response().throttleTimeMs());
    }

    @Test
    void recordsThatWereNotSentAreNotCharged() {
        requests.setQuota("consumer_byte_rate", batchBytes / 5.0);
        fetchFrom(0);
        fetchFrom(2);
        fetchFrom(2);

        broker.advance(11_000);

        assertThat(bytes(fetchFrom(2))).isEqualTo(2 * batchBytes);
    }

    @Test
    void aSessionContinuesAfterAThrottledFetch() {
        requests.setQuota("consumer_byte_rate", batchBytes / 5.0);
        FetchResponse opened = fetch(
                        Requests.fetchRequest("topic", Requests.at(1, 0)).sessionEpoch(0))
                .response();
        FetchRequest next = new FetchRequest()
                .sessionId(opened.sessionId())
                .maxWaitMs(0)
                .minBytes(1)
                .maxBytes(1 << 20)
                .topics(Requests.fetchRequest("topic", Requests.at(1, 2)).topics());

        FetchResponse over = fetch(next.sessionEpoch(1)).response();

        assertThat(over.sessionId()).isEqualTo(opened.sessionId());
        assertThat(over.responses()).isEmpty();
        assertThat(over.throttleTimeMs()).isPositive();

        broker.advance(11_000);
        assertThat(bytes(fetch(next.sessionEpoch(2)))).isEqualTo(2 * batchBytes);
    }

    @Test
    void noSessionIsOpenedForAThrottledClient() {
        requests.setQuota("consumer_byte_rate", batchBytes / 5.0);
        fetchFrom(0);

        FetchResponse over = fetch(
                        Requests.fetchRequest("topic", Requests.at(1, 2)).sessionEpoch(0))
                .response();

        assertThat(over.sessionId()).isZero();
        assertThat(over.responses()).isEmpty();
    }

    @Test
    void aClientOverItsRequestQuotaGetsNoRecords() {
        requests.setQuota("request_percentage", 1);
        assertThat(bytes(fetchFrom(0))).isEqualTo(BATCHES * batchBytes);
        RequestContext client = new RequestContext(
                Calls.CONNECTION,
                Principal.ANONYMOUS,
                (short) Requests.FETCH,
                1,
                "test-client",
                100,
                broker.nowMs(),
                Access.UNLIMITED);
        requests.quotas.spent(client, TimeUnit.SECONDS.toNanos(1));

        Answered<FetchResponse> over = fetchFrom(0);

        assertThat(over.response().responses()).isEmpty();
        assertThat(over.response().throttleTimeMs()).isEqualTo(1_000);
        assertThat(over.throttledMs()).isEqualTo(1_000);
    }

    @Test
    void filesOfRecordsThatWereNotSentAreReleased() {
        requests.setQuota("consumer_byte_rate", batchBytes / 5.0);
        Records.batches(Requests.only(fetchFrom(0).response()).records());
        fetchFrom(2);

        broker.stop();

        assertThat(broker.disk.openFiles()).isZero();
    }

    @Test
    void theRequestQuotaIsForConsumersOnly() {
        FetchRequest byFollower = new FetchRequest().replicaState(new FetchRequest.ReplicaState().replicaId(2));

        RequestContext allowed = Calls.context(Requests.FETCH);
        assertThat(requests.fetch.isThrottled(allowed, new FetchRequest())).isTrue();
        assertThat(requests.fetch.isThrottled(allowed, byFollower)).isFalse();
        assertThat(requests.fetch.isThrottled(allowed, new FetchRequest().replicaId(2)))
                .isFalse();

        GivenRights rights = new GivenRights();
        rights.deny(ResourceKind.CLUSTER_NAME);
        assertThat(requests.fetch.isThrottled(Calls.context(Requests.FETCH, rights), byFollower))
                .as("a client that only calls itself a follower is throttled")
                .isTrue();
    }
}
