package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.node.Traffic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that the console does not show the errors of its own requests as those of clients. */
@Tag("full")
@Timeout(120)
class OwnErrorsTest {
    @Test
    void onlyTheErrorsOfOtherClientsAreShown() throws Exception {
        Settings settings = Settings.builder()
                .listen("localhost", 0)
                .temporaryData()
                .set("ottla.console.listener", ":0")
                .build();
        try (Ottla broker = Ottla.start(settings)) {
            Traffic.produce(broker);
            ConsoleUser viewer = ConsoleUser.of(broker);
            assertThat(viewer.post("/api/topics/t/messages?again=0:99", "").statusCode())
                    .isEqualTo(404);

            assertThat(viewer.get("/api/now").body())
                    .contains("\"api\":\"Produce\",\"error\":\"UNKNOWN_TOPIC_OR_PARTITION\",\"total\":1")
                    .doesNotContain("OFFSET_OUT_OF_RANGE");
        }
    }
}
