package io.ottla.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.Settings;
import io.ottla.broker.net.FrameClient;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.FindCoordinatorRequest;
import io.ottla.wire.message.FindCoordinatorResponse;
import io.ottla.wire.message.OffsetCommitRequest;
import io.ottla.wire.message.OffsetCommitResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the lag that the console shows for a group. */
@Timeout(120)
class ConsoleGroupsTest {
    private static final int FIND_ONE_COORDINATOR = 3;
    private static final int COMMIT_BY_NAME = 9;
    private static final int RETRY_MS = 100;

    private static void commitTheBeginning(Ottla broker, String group) throws Exception {
        Endpoint at = broker.endpoints().getFirst();
        try (FrameClient client = new FrameClient(new InetSocketAddress(at.host(), at.port()))) {
            // The topic for offsets is created by the first of these requests, and loaded a moment later.
            while (!isCoordinated(client, group) || !isCommitted(client, group)) {
                TimeUnit.MILLISECONDS.sleep(RETRY_MS);
            }
        }
    }

    private static boolean isCoordinated(FrameClient client, String group) throws IOException {
        client.send(Calls.request(
                ApiKey.FIND_COORDINATOR, FIND_ONE_COORDINATOR, 1, new FindCoordinatorRequest().key(group)));
        return Calls.response(
                                client.read(),
                                ApiKey.FIND_COORDINATOR,
                                FIND_ONE_COORDINATOR,
                                1,
                                FindCoordinatorResponse::read)
                        .errorCode()
                == 0;
    }

    private static boolean isCommitted(FrameClient client, String group) throws IOException {
        OffsetCommitRequest request = new OffsetCommitRequest()
                .groupId(group)
                .topics(List.of(new OffsetCommitRequest.OffsetCommitRequestTopic()
                        .name("t")
                        .partitions(
                                List.of(new OffsetCommitRequest.OffsetCommitRequestPartition().committedOffset(0)))));
        client.send(Calls.request(ApiKey.OFFSET_COMMIT, COMMIT_BY_NAME, 2, request));
        return Calls.response(client.read(), ApiKey.OFFSET_COMMIT, COMMIT_BY_NAME, 2, OffsetCommitResponse::read)
                        .topics()
                        .getFirst()
                        .partitions()
                        .getFirst()
                        .errorCode()
                == 0;
    }

    @Test
    void aGroupIsBehindByRecordsAndByTime() throws Exception {
        Settings settings = Settings.builder()
                .listen("localhost", 0)
                .temporaryData()
                .set("offsets.topic.num.partitions", "1")
                .set("ottla.console.listener", "localhost:0")
                .build();
        try (Ottla broker = Ottla.start(settings);
                HttpClient browser = HttpClient.newHttpClient()) {
            Traffic.produce(broker);
            commitTheBeginning(broker, "late");
            HttpRequest request = HttpRequest.newBuilder(
                            URI.create("http://" + broker.consoleEndpoint().orElseThrow() + "/api/groups/late"))
                    .build();

            HttpResponse<String> answer = browser.send(request, HttpResponse.BodyHandlers.ofString());

            // One request is enough. The console looks at all groups before its first answer.
            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.body())
                    .contains("\"topic\":\"t\",\"partition\":0,\"committed\":0,\"lag\":1")
                    .containsPattern("\"lagMs\":\\d+")
                    .contains("\"state\":\"Empty\"");
        }
    }
}
