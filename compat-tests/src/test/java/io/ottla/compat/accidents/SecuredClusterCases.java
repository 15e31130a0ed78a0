package io.ottla.compat.accidents;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Types the commands of docs/secured-cluster.md. Its only edit shortens the time between a client's logins. */
class SecuredClusterCases {
    private static final Pattern BLOCK = Pattern.compile("```sh\n([^`]*)\n```");
    private static final String TOPIC = "app.events";
    private static final String READ = "kcat -F prod/app.conf -C -t app.events -e -q -m 60";
    private static final int BURST = 50;

    private final Patience patience = new Patience(Duration.ofMinutes(3));
    private final Queue<String> acknowledged = new LinkedBlockingQueue<>(List.of("from-java", "from-kcat"));

    @TempDir
    private Path folder;

    private Terminal terminal;
    private NamedHosts hosts;
    private ToolResult status;
    private volatile boolean isLoaded = true;

    @BeforeEach
    void makeHosts() throws IOException {
        terminal = new Terminal(folder, "one:9092");
        hosts = new NamedHosts(terminal);
    }

    @AfterEach
    void removeHosts() throws IOException {
        hosts.close();
    }

    @Test
    void thePageHolds() throws Exception {
        follow("Write and copy the folders");
        start("one", "two", "three");
        awaitHealth(3);
        follow("Add topics and users");
        Await.until(() -> NamedHosts.NAMES.stream()
                .limit(3)
                .allMatch(host ->
                        hosts.run("kcat -F prod/app.conf -L -b " + host).text().contains(TOPIC)));
        follow("Connect clients");
        checkRecords();
        copyAgain();
        checkRecords();
        checkStrangers();

        try (KafkaProducer<String, String> producer = producer()) {
            FutureTask<Void> load = new FutureTask<>(() -> write(producer));
            Thread.ofPlatform().daemon().start(load);
            awaitWrites(load);
            addHost();
            awaitWrites(load);
            renew();
            awaitWrites(load);
            replaceDisks();
            isLoaded = false;
            load.get();
            checkRecords();

            follow("Remove a user");
            // The producer logs in again only because the nodes have ended its connections.
            Await.until(() -> {
                Future<?> unused = producer.send(new ProducerRecord<>(TOPIC, "late"));
                return producer.metrics().entrySet().stream()
                        .anyMatch(each -> each.getKey().name().equals("failed-authentication-total")
                                && (double) each.getValue().metricValue() > 0);
            });
            producer.close(Duration.ZERO);
        }
    }

    private static List<String> blocks(String heading) throws IOException {
        String page = Files.readString(Installation.root().resolve("docs/secured-cluster.md"));
        String section = page.split("\n## " + heading + "\n", 2)[1].split("\n## ", 2)[0];
        return BLOCK.matcher(section).results().map(block -> block.group(1)).toList();
    }

    private void follow(String heading) throws IOException {
        System.out.println(hosts.type(blocks(heading).getFirst()));
    }

    private void start(String... names) throws IOException {
        for (String host : names) {
            hosts.start(host, blocks("Start the nodes").getFirst());
        }
        Stream.of(names).forEach(hosts::awaitReady);
    }

    private void awaitHealth(int brokers) throws Exception {
        String line = blocks("Check the cluster").getFirst() + terminal.statusOptions();
        String all = brokers + " of " + brokers + " running";
        patience.time(() -> {
            status = hosts.run(line);
            return status.exitCode() == 0
                    && status.text().contains(all)
                    && status.text().contains("3 of 3 caught up");
        });
        assertThat(status.toString()).contains("exit code 0", all, "3 of 3 caught up");
    }

    private void checkRecords() throws InterruptedException {
        // A new leader may learn the high watermark a moment later.
        patience.time(() -> hosts.type(READ).lines().count() >= acknowledged.size());
        assertThat(hosts.type(READ).lines().sorted().toList())
                .isEqualTo(acknowledged.stream().sorted().toList());
        System.out.println("Each of " + acknowledged.size() + " records is there once");
    }

    /** Replaces the folders of all nodes, as {@code rsync --delete} does, after a try with the wrong one. */
    private void copyAgain() throws Exception {
        Stream.of("one", "two", "three").forEach(hosts::kill);
        assertThat(hosts.run("cp -Rp prod/two/. hosts/one/ottla; cd hosts/one; "
                                + blocks("Start the nodes").getFirst())
                        .toString())
                .contains("cannot start", "ottla-data", "node.id");
        hosts.type("for host in one two three; do rm -r hosts/$host/ottla; scp -rp prod/$host $host:ottla; done");
        start("one", "two", "three");
        awaitHealth(3);
    }

    private void checkStrangers() {
        String withoutLogin = "-X security.protocol=SSL -X ssl.ca.location=prod/ca.pem -b one:";
        for (String client : List.of(
                "-b one:9092",
                withoutLogin + 9092,
                withoutLogin + 9093,
                withoutLogin + 9094,
                "-F prod/app.conf -X sasl.password=wrong")) {
            ToolResult result = hosts.run("kcat -L -m 1 " + client);
            assertThat(result.errors()).as("%s", client).contains("Failed to acquire metadata");
            assertThat(result.text()).isEmpty();
        }
        assertThat(hosts.run("echo x | kcat -F prod/app.conf -P -t foreign").errors())
                .contains("authorization failed");
        assertThat(console("nobody:none")).contains(" 401 ").doesNotContain(TOPIC);
        assertThat(console("ottla-admin:$(cat prod/secrets/logins/ottla-admin)"))
                .contains(TOPIC);
    }

    private String console(String login) {
        return hosts.type("curl -si --cacert prod/ca.pem -u " + login + " https://one:9405/api/topics");
    }

    private KafkaProducer<String, String> producer() throws IOException {
        Properties settings = new Properties();
        settings.load(new StringReader(Files.readString(folder.resolve("prod/app.properties"))));
        settings.put("linger.ms", "50");
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /** Writes to all partitions, and ends at the first failed write. */
    private Void write(KafkaProducer<String, String> producer) throws Exception {
        while (isLoaded) {
            List<String> values = IntStream.range(0, BURST)
                    .mapToObj(each -> "n" + (acknowledged.size() + each))
                    .toList();
            for (Future<?> answer : values.stream()
                    .map(each -> producer.send(new ProducerRecord<>(TOPIC, each, each)))
                    .toList()) {
                answer.get();
            }
            acknowledged.addAll(values);
        }
        return null;
    }

    private void awaitWrites(Future<Void> load) {
        int before = acknowledged.size();
        Await.until(() -> load.isDone() || acknowledged.size() > before + BURST);
    }

    private void addHost() throws Exception {
        follow("Add a host");
        start("four");
        awaitHealth(4);
        hosts.type(blocks("Add a host").getLast());
        Await.until(() -> hosts.type("kcat -F prod/app.conf -L -m 60").matches("(?s).*isrs: [\\d,]*4.*"));
    }

    private void renew() throws IOException {
        String serial = "openssl x509 -noout -serial";
        String former = hosts.type("for file in prod/*/node.pem; do " + serial + " -in $file; done");
        follow("Renew the certificates");
        for (String host : NamedHosts.NAMES) {
            String renewed = hosts.type(serial + " -in prod/" + host + "/node.pem");
            assertThat(former).doesNotContain(renewed);
            for (int port : host.equals("four") ? List.of(9092, 9094, 9405) : List.of(9092, 9093, 9094, 9405)) {
                Await.until(() -> hosts.run("openssl s_client -connect " + host + ":" + port + " | " + serial)
                        .text()
                        .equals(renewed));
            }
        }
    }

    /** Replaces one disk by the page, and another as docs/recovery.md says. */
    private void replaceDisks() throws Exception {
        hosts.kill("three");
        hosts.type("rm -r hosts/three/ottla-data hosts/three/ottla/empty-data");
        assertThat(hosts.run("cd hosts/three; " + blocks("Start the nodes").getFirst())
                        .toString())
                .contains("is missing or empty");
        follow("Replace a disk");
        start("three");
        awaitHealth(4);

        hosts.kill("two");
        hosts.type("""
            id() { sed -n "s/^$1.id=//p" ../../../prod/$2/empty-data/meta.properties; }
            cd hosts/two/ottla && rm -r ../ottla-data
            ottla format --config server.properties --cluster-id $(id cluster one) --ignore-formatted --initial-controllers \\
              1@one:9093:$(id directory one),2@two:9093:$(id directory two),3@three:9093:$(id directory three)
            """);
        start("two");
        awaitHealth(4);
    }
}
