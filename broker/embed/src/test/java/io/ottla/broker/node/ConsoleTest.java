package io.ottla.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.Settings;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Iterator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** Tests the console of a running broker, with the HTTP requests that the console's web page sends. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleTest {
    private static final String MESSAGES = "/api/topics/t/messages";

    private final HttpClient browser = HttpClient.newHttpClient();
    private Ottla broker;

    @BeforeAll
    void start() throws IOException {
        broker = Ottla.start(Settings.builder()
                .listen("localhost", 0)
                .temporaryData()
                .set("ottla.console.listener", ":0")
                .set("log.segment.bytes", "1048576")
                .build());
        Traffic.produce(broker);
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    private HttpRequest.Builder request(String path) {
        Endpoint console = broker.consoleEndpoint().orElseThrow();
        return HttpRequest.newBuilder(URI.create("http://" + console + path));
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return browser.send(request(path).build(), HttpResponse.BodyHandlers.ofString());
    }

    private HttpResponse<String> post(String path, String body) throws IOException, InterruptedException {
        HttpRequest request = request(path)
                .header("X-Ottla-Console", "1")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return browser.send(request, HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void thePageAndItsFilesHaveAContentSecurityPolicy() throws Exception {
        for (String path : new String[] {"/", "/console.css", "/console.js"}) {
            HttpResponse<String> answer = get(path);

            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.body()).isNotBlank();
            assertThat(answer.headers().firstValue("Content-Security-Policy").orElse(""))
                    .contains("default-src 'none'", "script-src 'self'", "frame-ancestors 'none'");
        }
        assertThat(get("/JsonObject.class").statusCode()).isEqualTo(404);
    }

    @Test
    void eachPathOfTheApiReturnsItsData() throws Exception {
        assertThat(get("/api/now").body()).contains("\"broker\":1", "\"sentence\":\"", "\"folders\":[{\"broker\":1");
        assertThat(get("/api/topics").body()).contains("\"name\":\"t\"", "\"partitionCount\":1");
        assertThat(get("/api/topics/t").body()).contains("\"endOffset\":", "\"replicas\":[1],\"inSync\":[1]");
        assertThat(get("/api/topics/t/settings").body())
                .contains("{\"name\":\"segment.bytes\",\"value\":\"1048576\"")
                .doesNotContain("min.insync.replicas");
        assertThat(get("/api/groups").body()).contains("\"groups\":[]");
        assertThat(get("/api/cluster").body()).contains("\"leads\":1", "\"activeController\":1", "\"moves\":[]");
    }

    @Test
    void aLiveAnswerGetsANewLineWhenTheTopicChanges() throws Exception {
        HttpResponse<Stream<String>> answer =
                browser.send(request("/live/topics/t").build(), HttpResponse.BodyHandlers.ofLines());
        assertThat(answer.headers().firstValue("X-Accel-Buffering")).hasValue("no");
        try (Stream<String> lines = answer.body()) {
            Iterator<String> line = lines.iterator();
            String first = line.next();
            assertThat(first).contains("\"endOffset\":");
            assertThat(post(MESSAGES, "news").statusCode()).isEqualTo(200);

            assertThat(line.next()).contains("\"endOffset\":").isNotEqualTo(first);
        }
    }

    @Test
    void invalidLiveRequestsAreRefused() throws Exception {
        assertThat(get("/live/topics/none").statusCode()).isEqualTo(404);
        assertThat(get("/live/topics/t/messages").statusCode()).isEqualTo(400);
        assertThat(post("/live/topics/t", "").statusCode()).isEqualTo(405);
    }

    @Test
    void aLivePathCanNameATopicCalledMessages() throws Exception {
        assertThat(get("/live/topics/messages").statusCode())
                .as("there is no such topic yet")
                .isEqualTo(404);
    }

    @Test
    void aMessageIsSentReadAndSentAgain() throws Exception {
        HttpResponse<String> sent = post(MESSAGES + "?key=a%20key&header=from:a+test", "<b>\u00e4\u0001</b>");
        assertThat(sent.statusCode()).as(sent.body()).isEqualTo(200);
        String offset = sent.body().replaceAll(".*\"offset\":(\\d+).*", "$1");

        assertThat(get(MESSAGES + "?offset=" + offset + "&limit=1").body())
                .contains(
                        "\"offset\":" + offset,
                        "\"key\":{\"bytes\":5,\"text\":\"a key\"}",
                        "\"value\":{\"bytes\":10,\"text\":\"\\u003cb\\u003e\\u00e4\\u0001\\u003c/b\\u003e\"}",
                        "\"headers\":[{\"name\":\"from\",\"value\":{\"bytes\":6,\"text\":\"a test\"}}]");

        HttpResponse<String> again = post(MESSAGES + "?again=0:" + offset, "");
        assertThat(again.statusCode()).as(again.body()).isEqualTo(200);
        long copy = Long.parseLong(again.body().replaceAll(".*\"offset\":(\\d+).*", "$1"));
        assertThat(get(MESSAGES + "?offset=" + copy + "&limit=1").body()).contains("\"text\":\"a key\"", "\"a test\"");
    }

    @Test
    void onlyATombstoneHasNoValue() throws Exception {
        assertThat(post(MESSAGES + "?tombstone=false", "kept").statusCode()).isEqualTo(200);
        assertThat(get(MESSAGES + "?limit=1").body()).contains("\"text\":\"kept\"");

        assertThat(post(MESSAGES + "?tombstone", "dropped").statusCode()).isEqualTo(200);
        assertThat(get(MESSAGES + "?limit=1").body()).contains("\"value\":null");
        assertThat(post(MESSAGES + "?tombstone=no", "x").statusCode()).isEqualTo(400);
    }

    /** The messages are too large for one fetch. A fetch returns the oldest messages first. */
    @Test
    void theNewestMessageIsShownEvenAfterLargeOnes() throws Exception {
        String large = "x".repeat(700_000);
        for (int sent = 0; sent < 3; sent++) {
            assertThat(post(MESSAGES, large).statusCode()).isEqualTo(200);
        }
        assertThat(post(MESSAGES, "the newest").statusCode()).isEqualTo(200);

        HttpResponse<String> page = get(MESSAGES + "?limit=10");

        assertThat(page.body()).contains("the newest").hasSizeLessThan(100_000);
    }

    @Test
    void messagesOfSeveralSegmentsAreShownTogether() throws Exception {
        String large = "x".repeat(600_000);
        for (String value : new String[] {large + "1", "a short one", large + "2", "the last"}) {
            assertThat(post(MESSAGES, value).statusCode()).isEqualTo(200);
        }

        assertThat(get(MESSAGES + "?limit=4").body())
                .contains("a short one", "the last")
                .containsPattern("600001.*600001");
    }

    @Test
    void aTopicThatDoesNotExistIsNeitherFoundNorCreated() throws Exception {
        assertThat(get("/api/topics/none").statusCode()).isEqualTo(404);
        assertThat(get("/api/topics/none/messages").statusCode()).isEqualTo(404);
        assertThat(post("/api/topics/none/messages", "x").statusCode()).isEqualTo(404);
        assertThat(get("/api/topics?limit=1000").body()).doesNotContain("\"name\":\"none\"");
    }

    @Test
    void aPlaceThatDoesNotExistIsNotFound() throws Exception {
        assertThat(get(MESSAGES + "?partition=7").statusCode()).isEqualTo(404);
        assertThat(post(MESSAGES + "?partition=7", "x").statusCode()).isEqualTo(404);
        assertThat(post(MESSAGES + "?again=0:123456", "").statusCode()).isEqualTo(404);
    }

    @Test
    void aPostWithoutTheHeaderOfTheConsoleChangesNothing() throws Exception {
        HttpRequest ofAnotherSite = request(MESSAGES)
                .POST(HttpRequest.BodyPublishers.ofString("forged"))
                .build();

        assertThat(browser.send(ofAnotherSite, HttpResponse.BodyHandlers.ofString())
                        .statusCode())
                .isEqualTo(403);
        assertThat(get(MESSAGES + "?find=forged").body()).contains("\"messages\":[]");
    }
}
