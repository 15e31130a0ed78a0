package io.ottla.broker.rest;

import static io.ottla.broker.rest.RestClient.codesIn;
import static io.ottla.broker.rest.RestClient.record;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.config.Settings;
import io.ottla.broker.console.ConsoleUser;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.testing.Fault;
import io.ottla.broker.testing.StoredRecord;
import io.ottla.testkit.Await;
import io.ottla.wire.api.ApiKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three brokers with logins and ACLs. Clients use the port of broker 1. Each test has a user and a topic of one name. */
@Tag("full")
@Timeout(180)
class RestClusterTest {
    private static OttlaCluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start() {
        cluster = OttlaCluster.start(List.of(0, 0, 0), RestClusterTest::configure);
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
    }

    /** The listener for the nodes and the test's admin has no logins, so an anonymous way in would give all rights. */
    private static void configure(int id, Settings.Builder settings) {
        settings.set("listeners", "PLAINTEXT://:0,EXT://:0")
                .set("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,EXT:SASL_PLAINTEXT")
                .set("sasl.enabled.mechanisms", "SCRAM-SHA-256")
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("super.users", "User:ANONYMOUS")
                .set("connection.failed.authentication.delay.ms", "1");
        if (id == 1) {
            settings.set("ottla.rest.listener", "127.0.0.1:0")
                    .set("ottla.rest.logins.listener", "EXT")
                    .set("ottla.console.listener", ":0");
        }
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    /** Returns a client whose user may write from an address to a topic that a broker leads. */
    private static RestClient writer(String name, int leader, String address) throws Exception {
        List<Integer> replicas = Stream.of(leader, 1, 2, 3).distinct().toList();
        admin.createTopics(List.of(new NewTopic(name, Map.of(0, replicas))))
                .all()
                .get();
        admin.createAcls(List.of(writing(name, address))).all().get();
        setPassword(name, name);
        RestClient client = RestClient.of(cluster.broker(1)).as(name, name);
        await(() -> client.get("/v3/clusters"), "200 ");
        return client;
    }

    private static AclBinding writing(String name, String address) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, name, PatternType.PREFIXED),
                new AccessControlEntry("User:" + name, address, AclOperation.WRITE, AclPermissionType.ALLOW));
    }

    private static void setPassword(String user, String password) throws Exception {
        var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4_096);
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(user, scram, password)))
                .all()
                .get();
    }

    /** A change reaches broker 1 a moment after its response. */
    private static void await(Supplier<String> request, String start) {
        Await.until(
                Duration.ofMinutes(2),
                () -> "a response that begins with " + start,
                () -> request.get().startsWith(start));
    }

    private static List<String> values(String topic) {
        return cluster.control().topic(topic).records().stream()
                .map(StoredRecord::valueText)
                .toList();
    }

    private static long logins(int broker) {
        var name = new MetricName("logins_accepted_total", Map.of("listener", "EXT", "mechanism", "SCRAM-SHA-256"));
        return cluster.broker(broker).metrics().counter(name).sum();
    }

    @Test
    void aRequestNeedsALoginAndTheRightAtItsOwnAddress() throws Exception {
        RestClient ann = writer("ann", 2, "127.0.0.2");

        assertThat(RestClient.of(cluster.broker(1)).v3("ann", record("no login")))
                .startsWith("401 {'error_code':40101");
        assertThat(ann.as("ann", "wrong").v3("ann", record("wrong"))).startsWith("401 ");
        assertThat(ann.v3("ann", record("elsewhere"))).startsWith("403 {'error_code':40301");
        assertThat(ann.from("127.0.0.2").v3("other", record("other topic"))).startsWith("403 ");
        assertThat(ann.from("127.0.0.2").v3("ann-new", record("no CREATE"))).startsWith("404 ");
        assertThat(codesIn(ann.from("127.0.0.2").v3("ann", record("allowed")))).containsExactly("200");
        assertThat(values("ann")).containsExactly("allowed");
    }

    @Test
    void anOpenStreamEndsWithItsPassword() throws Exception {
        RestClient bob = writer("bob", 2, "*");
        try (RestClient.OpenStream stream = bob.stream("bob")) {
            stream.send(record("before"));
            assertThat(stream.report()).startsWith("{'error_code':200");

            setPassword("bob", "new");
            await(() -> bob.as("bob", "new").get("/v3/clusters"), "200 ");
            stream.send(record("after"));

            assertThat(stream.report()).startsWith("{'error_code':40101");
            assertThat(stream.report()).isEqualTo("end");
        }
        assertThat(bob.v3("bob", record("on a kept connection"))).startsWith("401 ");
        assertThat(values("bob")).containsExactly("before");
    }

    @Test
    void anOpenStreamEndsWithItsRight() throws Exception {
        RestClient cy = writer("cy", 1, "*");
        try (RestClient.OpenStream stream = cy.stream("cy")) {
            stream.send(record("before"));
            assertThat(stream.report()).startsWith("{'error_code':200");

            admin.deleteAcls(List.of(writing("cy", "*").toFilter())).all().get();
            await(() -> cy.v3("cy", " "), "403 ");
            stream.send(record("after"));

            assertThat(stream.report()).startsWith("{'error_code':40301");
        }
        assertThat(values("cy")).containsExactly("before");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aQuotaHoldsBackOnlyItsUser(int leader) throws Exception {
        String name = "greedy" + leader;
        var limit = new ClientQuotaAlteration.Op("producer_byte_rate", 1_000.0);
        admin.alterClientQuotas(
                        List.of(new ClientQuotaAlteration(new ClientQuotaEntity(Map.of("user", name)), List.of(limit))))
                .all()
                .get();
        RestClient greedy = writer(name, leader, "*");
        RestClient modest = writer("modest" + leader, leader, "*");
        // Its response shows that the leader has the later changes, and so the quota too.
        modest.v3("modest" + leader, record("x".repeat(900_000)));

        assertThat(codesIn(greedy.v3(name, record("x".repeat(900_000))))).containsExactly("200");

        assertThat(greedy.from("127.0.0.1").v3(name, record("more"))).startsWith("429 ");
        assertThat(codesIn(modest.v3("modest" + leader, record("mine")))).containsExactly("200");
    }

    @Test
    void aLostResponseDoublesNothing() throws Exception {
        String name = "lost";
        RestClient client = writer(name, 2, "*");
        Fault fault = cluster.control().on(ApiKey.PRODUCE).topic(name).times(2).loseAnswer();

        assertThat(client.v3(name, record("1") + record("2"))).contains("'offset':0,", "'offset':1,");
        assertThat(fault.hits()).isEqualTo(2);
        assertThat(values(name)).containsExactly("1", "2");
    }

    @Test
    void aBatchFollowsItsLeaderAndIsStoredOnce() throws Exception {
        RestClient client = writer("moved", 2, "*");
        Fault silence =
                cluster.control().on(ApiKey.PRODUCE).topic("moved").times(1).delay(Duration.ofMinutes(5));
        var response = CompletableFuture.supplyAsync(() -> client.v3("moved", record("1")));
        silence.awaitHit(Duration.ofMinutes(1));

        cluster.control().topic("moved").moveLeader(0, 3);

        assertThat(response.get()).contains("'offset':0,");
        cluster.control().endFaults();
        assertThat(client.v3("moved", record("2"))).contains("'offset':1,");
        assertThat(values("moved")).containsExactly("1", "2");
    }

    @Test
    void recordsNeedNoLoginOfTheirOwn() throws Exception {
        RestClient client = writer("often", 2, "*");
        ConsoleUser console = ConsoleUser.of(cluster.broker(1), "often", "often");
        // Its response shows that the leader has the later changes, and so the password too.
        writer("later", 2, "*").v3("later", record("first"));
        console.produce("often", 0, "first");
        long before = logins(1) + logins(2);

        for (int count = 0; count < 30; count++) {
            client.v3("often", record("by the proxy"));
            console.produce("often", 0, "by the console");
        }

        // On a slow machine, a kept login may expire meanwhile.
        assertThat(before).isPositive();
        assertThat(logins(1) + logins(2) - before).isLessThan(10);
        assertThat(values("often")).hasSize(61);
    }
}
