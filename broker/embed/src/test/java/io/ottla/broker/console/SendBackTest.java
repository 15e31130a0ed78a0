package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.node.Traffic;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends back dead letters whose headers a producer has written. */
@Tag("full")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SendBackTest {
    private static final String MESSAGES = "/api/topics/t/messages?";

    private Ottla broker;
    private ConsoleUser user;

    @BeforeAll
    void start() throws Exception {
        broker = Ottla.start(Settings.builder()
                .listen("localhost", 0)
                .temporaryData()
                .set("offsets.topic.num.partitions", "1")
                .set("ottla.console.listener", ":0")
                .build());
        user = ConsoleUser.of(broker);
        Traffic.produce(broker);
        Traffic.commit(broker, "g", 0);
        assertThat(offsetIn(user.post(MESSAGES + "header=trace:1", "job"))).isEqualTo("1");
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    static String headers(String topic, String partition, String offset) {
        return "header=__dlq.errors.topic:%s&header=__dlq.errors.partition:%s&header=__dlq.errors.offset:%s"
                .formatted(topic, partition, offset);
    }

    static String offsetIn(HttpResponse<String> sent) {
        return sent.body().replaceAll(".*\"offset\":(\\d+).*", "$1");
    }

    private HttpResponse<String> sendBack(String headers, String copy) throws Exception {
        var letter = user.post(MESSAGES + headers + "&tombstone=" + copy.isEmpty(), copy);
        return user.post(MESSAGES + "back=0:" + offsetIn(letter), "");
    }

    @ParameterizedTest
    @CsvSource({"1, '', job, false", "1, job, job, false", "1, other, other, true", "999, gone, gone, true"})
    void theRecordIsSentOrElseTheCopy(String offset, String copy, String value, boolean isFromCopy) throws Exception {
        var sent = sendBack(headers("t", "0", offset), copy);

        String stored = user.get(MESSAGES + "offset=" + offsetIn(sent)).body();
        assertThat(sent.body()).contains("\"fromCopy\":" + isFromCopy);
        assertThat(stored).contains(value, isFromCopy ? "\"headers\":[]" : "trace");
    }

    @ParameterizedTest
    @CsvSource({
        "t, 0, 999, '', 404",
        "t, 5, 1, job, 404",
        "missing, 0, 1, job, 404",
        "__consumer_offsets, 0, 0, job, 403",
        "%3Cb%3E, 0, 1, job, 422",
        "t, -1, 1, job, 422",
        "t, 0, 99999999999999999999, job, 422",
        "t&header=__dlq.errors.topic:u, 0, 1, job, 422"
    })
    void aLetterThatLeadsNowhereIsRefused(String topic, String partition, String offset, String copy, int status)
            throws Exception {
        assertThat(sendBack(headers(topic, partition, offset), copy).statusCode())
                .isEqualTo(status);
    }

    @Test
    void aCopyIsSentWithTheHeadersOfItsRecord() throws Exception {
        var sent = sendBack(headers("t", "0", "999") + "&header=tenant:7", "gone");

        assertThat(user.get(MESSAGES + "offset=" + offsetIn(sent)).body())
                .contains("tenant")
                .doesNotContain("__dlq");
    }

    @Test
    void aLetterThatIsSentBackCountsAsReplayed() throws Exception {
        String letter = offsetIn(user.post(
                "/api/topics/t/messages?" + headers("t", "0", "999") + "&header=__dlq.errors.message:single", "gone"));
        String back = MESSAGES + "back=0:" + letter;
        assertThat(user.get("/api/topics/t/letters").body())
                .contains("single\",\"source\":\"t\",\"group\":\"\",\"waiting\":1");

        assertThat(user.post(back + "&once", "").statusCode()).isEqualTo(200);

        assertThat(user.get("/api/topics/t/letters").body())
                .contains("single\",\"source\":\"t\",\"group\":\"\",\"waiting\":0");
        assertThat(user.post(back + "&once", "").statusCode()).isEqualTo(422);
        assertThat(user.post(back, "").body()).contains("offset", "replayed before");
    }
}
