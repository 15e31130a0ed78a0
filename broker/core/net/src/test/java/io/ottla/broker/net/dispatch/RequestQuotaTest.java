package io.ottla.broker.net.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.FrameClient;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.FindCoordinatorRequest;
import io.ottla.wire.message.FindCoordinatorResponse;
import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A client that exceeds its request quota gets its answer, and is told how long to wait. */
@Timeout(60)
class RequestQuotaTest {
    private static void answerAtOnce(String key, Responder<FindCoordinatorResponse> responder) {
        responder.send(new FindCoordinatorResponse().host(key));
    }

    private static FindCoordinatorResponse ask(
            ScriptedQuota quota, BiConsumer<String, Responder<FindCoordinatorResponse>> behaviour) throws IOException {
        try (DispatchServer server = new DispatchServer(List.of(new EchoHandler(true, behaviour)), quota);
                FrameClient client = server.connect()) {
            client.send(Calls.request(ApiKey.FIND_COORDINATOR, 3, 1, new FindCoordinatorRequest().key("a")));
            FindCoordinatorResponse first =
                    Calls.response(client.read(), ApiKey.FIND_COORDINATOR, 3, 1, FindCoordinatorResponse::read);
            client.send(Calls.request(ApiKey.FIND_COORDINATOR, 3, 2, new FindCoordinatorRequest().key("b")));
            Calls.response(client.read(), ApiKey.FIND_COORDINATOR, 3, 2, FindCoordinatorResponse::read);
            return first;
        }
    }

    @Test
    void theAnswerContainsTheThrottleTime() throws IOException {
        ScriptedQuota quota = new ScriptedQuota(true, 20);

        FindCoordinatorResponse answer = ask(quota, RequestQuotaTest::answerAtOnce);

        assertThat(answer.host()).isEqualTo("a");
        assertThat(answer.throttleTimeMs()).isEqualTo(20);
        assertThat(quota.spentNs()).isNotEmpty().allMatch(spentNs -> spentNs > 0);
    }

    @Test
    void theLongerThrottleTimeCounts() throws IOException {
        assertThat(ask(
                                new ScriptedQuota(true, 20),
                                (key, responder) ->
                                        responder.sendThrottled(new FindCoordinatorResponse().throttleTimeMs(30), 30))
                        .throttleTimeMs())
                .isEqualTo(30);
    }

    @Test
    void nothingIsChargedWhileNoClientHasALimit() throws IOException {
        ScriptedQuota quota = new ScriptedQuota(false, 20);

        assertThat(ask(quota, RequestQuotaTest::answerAtOnce).throttleTimeMs()).isZero();
        assertThat(quota.spentNs()).isEmpty();
    }
}
