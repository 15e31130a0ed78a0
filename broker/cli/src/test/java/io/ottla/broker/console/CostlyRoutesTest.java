package io.ottla.broker.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.console.CostlyRoutes.Row;
import io.ottla.broker.console.CostlyRoutes.Way;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sends each route of the console its most costly request, from 200 clients of one user at once. The node stays up, and
 * another user gets pages and writes records meanwhile. {@code -Dconsole.routes=REGEX} chooses rows, and
 * {@code -Dconsole.groups=N} makes the node smaller.
 */
@Tag("long")
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CostlyRoutesTest {
    private static final int CLIENTS = 200;
    private static final int BUSY = 503;

    /** A step of a search waits 10 s for other users' searches, which take longer on a slow machine. The page then repeats it. */
    private static final int SEARCH_ATTEMPTS_MAX = 5;

    private final HttpClient browser = HttpClient.newHttpClient();
    private final AtomicInteger numbers = new AtomicInteger();
    private CrowdedNode node;
    private KafkaProducer<String, String> producer;
    private URI console;
    private String cookie;

    @BeforeAll
    @Timeout(900)
    void start(@TempDir Path folder) throws Exception {
        node = new CrowdedNode(folder);
        node.awaitStart();
        node.fill();
        console = URI.create(node.console());
        producer = node.producer("modest", Map.of("retries", 0, "enable.idempotence", false));
        logIn("admin");
        ask("/api/subjects?apply", "{\"subject\":\"topic-0-value\",\"schema\":\"" + CostlyRoutes.SCHEMA + "\"}");
        producer.send(new ProducerRecord<>("calm", "record")).get();
        node.addBusyGroup();
        node.fillBudget();
        logIn("modest");
        assertThat(ask("/api/groups", null).body()).contains("\"found\":1,");
    }

    private void logIn(String user) throws IOException, InterruptedException {
        var login = ask("/login", "{\"name\":\"" + user + "\",\"password\":\"" + CrowdedNode.PASSWORD + "\"}");
        cookie = login.headers().firstValue("Set-Cookie").orElseThrow().replaceFirst(";.*", "");
    }

    @AfterAll
    void stop() {
        node.close();
        browser.close();
        if (producer != null) {
            producer.close();
        }
    }

    Stream<Row> rows() {
        String wanted = System.getProperty("console.routes", ".*");
        return CostlyRoutes.all().stream().filter(row -> row.toString().matches(wanted));
    }

    /** Asks as the modest user, who must be served. */
    private HttpResponse<String> ask(String target, String body) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(console.resolve(target))
                .headers("X-Ottla-Console", "1", "Cookie", String.valueOf(cookie));
        if (body != null) {
            request.POST(HttpRequest.BodyPublishers.ofString(body));
        }
        int attemptsLeft = target.contains("/search?") ? SEARCH_ATTEMPTS_MAX : 1;
        HttpResponse<String> answer;
        do {
            answer = browser.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } while (answer.statusCode() == BUSY && --attemptsLeft > 0);
        assertThat(answer.statusCode()).as("%s: %s", target, answer.body()).isEqualTo(200);
        return answer;
    }

    @ParameterizedTest
    @MethodSource("rows")
    void anotherUserIsServed(Row row) throws Exception {
        List<Long> tookMs = new ArrayList<>();
        Flood flood = new Flood(row);
        try {
            flood.begin();
            do {
                visit(tookMs);
            } while (Set.of(BUSY).containsAll(flood.statuses.keySet()) && row.way() != Way.UNREAD);
        } finally {
            flood.end();
            System.out.printf("%s: statuses %s, the other user's waits in ms %s%n", row, flood.statuses, tookMs);
            node.checkAlive();
        }
        assertThat(flood.statuses.keySet()).isSubsetOf(row.status(), BUSY);
        assertThat(row.way() == Way.UNREAD || flood.statuses.containsKey(row.status()))
                .as("the request is served too")
                .isTrue();
    }

    private void visit(List<Long> tookMs) throws Exception {
        for (String target : List.of(
                "/api/now",
                "/api/groups?limit=1000",
                "/api/topics/wide",
                "/api/topics/calm/messages?limit=1&n=" + numbers.incrementAndGet(),
                "/api/topics/calm/search?limit=1",
                "/api/topics/topic-1/messages")) {
            long beganNs = System.nanoTime();
            ask(target, target.contains("topic-1") ? "x".repeat(100_000) : null);
            tookMs.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNs));
            producer.send(new ProducerRecord<>("calm", "record")).get();
            keepPageOpen();
        }
    }

    /** As an open page does, this keeps the other user's view of the cluster. */
    private void keepPageOpen() throws IOException, InterruptedException {
        ask("/api/groups?limit=1", null);
    }

    /** The greedy user's clients. Each repeats its request until the flood ends. */
    private final class Flood {
        private final Row row;
        private final byte[] fixedBody;
        private final Map<Integer, Integer> statuses = new ConcurrentSkipListMap<>();
        private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
        private final List<Thread> clients = new ArrayList<>();
        private final CountDownLatch asked = new CountDownLatch(CLIENTS);
        private volatile boolean isOver;

        Flood(Row row) {
            this.row = row;
            this.fixedBody = row.body() == null ? new byte[0] : row.body().getBytes(UTF_8);
        }

        void begin() throws InterruptedException {
            for (int client = 0; client < CLIENTS; client++) {
                clients.add(Thread.ofVirtual().start(this::repeat));
            }
            asked.await();
        }

        /** Waits for the answers, so that the next row begins with an idle console. */
        void end() throws IOException, InterruptedException {
            isOver = true;
            for (Thread client : clients) {
                while (!client.join(Duration.ofSeconds(2)) && node.isAlive()) {
                    keepPageOpen();
                }
            }
            for (Socket socket : sockets) {
                socket.close();
            }
        }

        private void repeat() {
            do {
                try {
                    send();
                } catch (IOException closed) {
                    // The port may close a connection whose refused body goes on.
                    asked.countDown();
                }
            } while (!isOver && row.way() != Way.UNREAD && node.isAlive());
        }

        private void send() throws IOException {
            String number = String.valueOf(numbers.incrementAndGet());
            boolean isWrong = row.way() == Way.WRONG_PASSWORD;
            byte[] body = isWrong && row.body() != null
                    ? row.body().replace("#", number).getBytes(UTF_8)
                    : fixedBody;
            String login = isWrong ? "user-0-0:" + number : "greedy:" + CrowdedNode.PASSWORD;
            boolean isChunked = row.way() == Way.CHUNKED;
            String head = (row.body() == null ? "GET " : "POST ") + row.target().replace("#", number)
                    + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nX-Ottla-Console: 1\r\nAuthorization: Basic "
                    + Base64.getEncoder().encodeToString(login.getBytes(UTF_8))
                    + (isChunked
                            ? "\r\nTransfer-Encoding: chunked\r\n\r\n" + Integer.toHexString(body.length) + "\r\n"
                            : "\r\nContent-Length: " + body.length + "\r\n\r\n");
            Socket socket = new Socket();
            sockets.add(socket);
            socket.connect(new InetSocketAddress(console.getHost(), console.getPort()));
            socket.getOutputStream().write(head.getBytes(UTF_8));
            asked.countDown();
            socket.getOutputStream().write(body);
            socket.getOutputStream().write((isChunked ? "\r\n0\r\n\r\n" : "").getBytes(UTF_8));
            if (row.way() != Way.UNREAD) {
                read(socket);
            }
        }

        private void read(Socket socket) throws IOException {
            try (socket) {
                String line = new String(socket.getInputStream().readNBytes(12), UTF_8);
                if (!line.isEmpty()) {
                    statuses.merge(Integer.parseInt(line.substring(9)), 1, Integer::sum);
                }
                socket.getInputStream().transferTo(OutputStream.nullOutputStream());
            } finally {
                sockets.remove(socket);
            }
        }
    }
}
