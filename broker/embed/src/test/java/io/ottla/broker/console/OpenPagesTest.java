package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that open pages hold none of the port's memory between their lines. */
@Tag("long")
@Timeout(300)
class OpenPagesTest {
    /** Together, their lines are larger than the port's memory. */
    private static final int PAGES = 400;

    @Test
    void manyLargePagesLeaveRoomForLargeResponses() throws Exception {
        List<Socket> pages = new ArrayList<>();
        try (Ottla broker = Ottla.start(Settings.builder()
                .listen("localhost", 0)
                .temporaryData()
                .set("ottla.console.listener", ":0")
                .set("ottla.console.writes", "all")
                .build())) {
            ConsoleUser viewer = ConsoleUser.of(broker);
            viewer.change("topics", "{'name':'wide','partitions':1000}");
            viewer.await("/api/topics/wide", "'partitionCount':1000");
            URI console = URI.create(viewer.console());
            while (pages.size() < PAGES) {
                pages.add(new Socket(console.getHost(), console.getPort()));
                open(pages.getLast());
            }

            var answer = viewer.get("/api/topics/wide");

            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.headers().firstValueAsLong("Content-Length"))
                    .hasValue(answer.body().length());
        } finally {
            for (Socket page : pages) {
                page.close();
            }
        }
    }

    private static void open(Socket page) throws Exception {
        page.getOutputStream()
                .write("GET /live/topics/wide HTTP/1.0\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.UTF_8));
        var lines = new BufferedReader(new InputStreamReader(page.getInputStream(), StandardCharsets.UTF_8));
        assertThat(lines.readLine()).startsWith("HTTP/1.1 200");
        assertThat(lines.lines().filter(line -> line.startsWith("{")).findFirst())
                .isPresent();
    }
}
