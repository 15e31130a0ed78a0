package io.ottla.broker.net.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.net.FrameClient;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.refusal.RefusalLog;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ApiVersionsRequest;
import io.ottla.wire.message.CreateTopicsResponse;
import io.ottla.wire.message.DeleteGroupsRequest;
import io.ottla.wire.message.ListGroupsRequest;
import io.ottla.wire.message.ListGroupsResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collections;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests well-formed requests that need more heap than the broker has for all requests together. */
@Tag("full")
@Timeout(120)
class OversizedRequestTest {
    private static final long LIMIT_BYTES = new RequestHeap(Runtime.getRuntime().maxMemory()).bytesMax();

    /** More elements than the broker reads even for a refusal. */
    private static final int UNREADABLE = (int) (LIMIT_BYTES / 200);

    /** Each test has its own broker, since a broker logs only the first refusal of a client. */
    private Ottla broker;

    @BeforeEach
    void start() {
        broker = Ottla.start();
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private FrameClient connect() throws IOException {
        return new FrameClient(
                new InetSocketAddress("localhost", broker.endpoints().getFirst().port()));
    }

    @Test
    void eachTopicIsRefusedAndTheConnectionStaysOpen() throws IOException {
        int topics = (int) (LIMIT_BYTES / ElementCost.of(ApiKey.CREATE_TOPICS).of("topics")) + 1;
        try (LogLines log = new LogLines(RefusalLog.class.getName());
                FrameClient client = connect()) {
            client.send(WideRequest.of(ApiKey.CREATE_TOPICS, 7, "/topics", topics));

            assertThat(Calls.response(client.read(), ApiKey.CREATE_TOPICS, 7, 1, CreateTopicsResponse::read)
                            .topics())
                    .hasSize(topics)
                    .allMatch(topic -> topic.errorCode() == ErrorCode.POLICY_VIOLATION.code());
            assertThat(log.warnings())
                    .singleElement()
                    .asString()
                    .contains("CreateTopics", topics + " elements", (LIMIT_BYTES >> 20) + " MiB", "OTTLA_HEAP");
            client.send(Calls.request(ApiKey.API_VERSIONS, 0, 2, new ApiVersionsRequest()));
            assertThat(client.read()).isNotEmpty();
        }
    }

    @Test
    void anApiWithAnErrorForTheWholeRequestRefusesAnySize() throws IOException {
        try (FrameClient client = connect()) {
            client.send(Calls.request(
                    ApiKey.LIST_GROUPS,
                    4,
                    1,
                    new ListGroupsRequest().statesFilter(Collections.nCopies(UNREADABLE, ""))));

            assertThat(Calls.response(client.read(), ApiKey.LIST_GROUPS, 4, 1, ListGroupsResponse::read)
                            .errorCode())
                    .isEqualTo(ErrorCode.POLICY_VIOLATION.code());
        }
    }

    @Test
    void ifEvenTheRefusalIsTooLargeTheLogNamesTheLimit() throws IOException {
        try (LogLines log = new LogLines("io.ottla.broker");
                FrameClient client = connect()) {
            client.send(Calls.request(
                    ApiKey.DELETE_GROUPS,
                    2,
                    1,
                    new DeleteGroupsRequest().groupsNames(Collections.nCopies(UNREADABLE, ""))));

            assertThat(client.isClosedByBroker()).isTrue();
            assertThat(log.everything()).contains(UNREADABLE + " elements", "OTTLA_HEAP");
        }
    }
}
