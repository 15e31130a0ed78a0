package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.console.action.Actions;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.schemas.http.RegistryClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that the console of a broker with logins asks for the same logins, and shows each user only their own facts.
 */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class LoginTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    private Ottla broker;
    private ConsoleUser admin;

    /** May do everything with the topic {@code orders}. Logs in by PLAIN. */
    private ConsoleUser alice;

    /** May only describe the topic {@code bills}. Logs in by SCRAM. */
    private ConsoleUser bob;

    /** May describe the cluster and the topic {@code orders}, but no group. Logs in by PLAIN. */
    private ConsoleUser dave;

    @BeforeAll
    void start() throws Exception {
        broker = Ottla.start(Settings.builder()
                .temporaryData()
                .set("listeners", "SASL_PLAINTEXT://localhost:0")
                .set("security.inter.broker.protocol", "SASL_PLAINTEXT")
                .set("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256")
                .set("connection.failed.authentication.delay.ms", "1")
                .set(
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                        PLAIN
                                + "user_admin=\"of-admin\" user_alice=\"of-alice\""
                                + " user_dave=\"of-dave\" user_erin=\"of-erin\" user_kim=\"of-kim\";")
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("super.users", "User:admin")
                .set("ottla.console.listener", ":0")
                .set("ottla.console.writes", "admin")
                .set("ottla.schemas.listener", ":0")
                .build());
        admin = ConsoleUser.of(broker, "admin", "of-admin");
        alice = ConsoleUser.of(broker, "alice", "of-alice");
        bob = ConsoleUser.of(broker, "bob", "of-bob");
        dave = ConsoleUser.of(broker, "dave", "of-dave");
        try (Admin client = client()) {
            setPassword(client, "bob", "of-bob");
            client.createTopics(List.of(new NewTopic("orders", 1, (short) 1), new NewTopic("bills", 1, (short) 1)))
                    .all()
                    .get(60, TimeUnit.SECONDS);
            client.createAcls(List.of(
                            right("alice", "orders", AclOperation.ALL),
                            right("bob", "bills", AclOperation.DESCRIBE),
                            right("dave", "orders", AclOperation.DESCRIBE),
                            right("kim", "orders", AclOperation.READ),
                            sight("dave"),
                            sight("erin")))
                    .all()
                    .get(60, TimeUnit.SECONDS);
            // The group is ahead of all records, so that it never causes a warning about lag.
            client.alterConsumerGroupOffsets(
                            "readers", Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(1_000)))
                    .all()
                    .get(60, TimeUnit.SECONDS);
        }
        assertThat(admin.post("/api/topics/bills/messages", "a bill").statusCode())
                .isEqualTo(200);
    }

    @Test
    void subjectsAndTheirSchemasNeedTheRightToDescribeTheirTopic() throws Exception {
        RegistryClient registry = RegistryClient.of(broker).as("admin", "of-admin");
        char open = (char) registry.idOf("orders-value", "id");
        char hidden = (char) registry.idOf("bills-value", "amount?");
        alice.post("/api/topics/orders/messages", "\0\0\0\0" + open + "id");
        alice.post("/api/topics/orders/messages?plain", "\0\0\0\0" + hidden + "id");
        var typed = alice.post("/api/topics/orders/messages", "{\"id\":1}");

        assertThat(typed.statusCode()).isEqualTo(409);
        assertThat(alice.get("/api/subjects").body()).contains("orders-value").doesNotContain("bills");
        assertThat(bob.get("/api/subjects").body()).contains("bills-value").doesNotContain("orders");
        assertThat(bob.get("/api/subjects/orders-value").statusCode()).isEqualTo(403);
        assertThat(alice.get("/api/topics/orders/messages?find=id").body())
                .contains("\"subject\":\"orders-value\"", "needs the right DESCRIBE")
                .doesNotContain("bills-value");
    }

    @Test
    void aDeadLetterGivesNoRightToItsTopic() throws Exception {
        var letter =
                alice.post("/api/topics/orders/messages?plain&" + SendBackTest.headers("bills", "0", "0"), "a bill");
        String back = "/api/topics/orders/messages?plain&back=0:" + SendBackTest.offsetIn(letter);

        assertThat(alice.post(back, "").statusCode()).isEqualTo(403);
        assertThat(admin.post(back, "").statusCode()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            topics                 | {'name':'new'}
            topics/bills/deletion  | {}
            topics/bills/emptying  | {}
            topics/bills/partitions | {'partitions':2}
            subjects               | {'subject':'bills-key','schema':'id'}
            acls                   | {'add':[{'principal':'User:alice','operation':'ALL','kind':'TOPIC','resource':'*'}]}
            users                  | {'name':'bob'}
            users/bob/deletion     | {}
            quotas                 | {'entity':{'user':'bob'},'key':'producer_byte_rate','value':'1'}
            topics/bills/settings  | {'name':'retention.ms','value':'1'}
            brokers/all/settings   | {'name':'log.retention.ms','value':'1'}
            groups/readers/offsets | {'to':'latest'}
            """)
    void thePlanOfAnotherUserGivesNoRight(String action, String wish) throws Exception {
        var plan = admin.preview(action, wish);

        assertThat(plan.statusCode()).as(plan.body()).isEqualTo(200);
        assertThat(alice.preview(action, wish).statusCode()).isEqualTo(403);
        assertThat(alice.apply(action, plan.body()).statusCode()).isEqualTo(403);
    }

    @Test
    void theRightToSeeIsNoRightToSearchRegisterOrSetPasswords() throws Exception {
        assertThat(List.of(
                        bob.get("/api/topics/bills/search"),
                        bob.apply("subjects", "{'subject':'bills-key','schema':'id'}"),
                        dave.apply("users", "{'name':'bob','password':'of-dave'}"),
                        dave.get("/api/quotas"),
                        alice.get("/api/acls"),
                        alice.get("/api/users"),
                        alice.get("/api/users/bob"),
                        alice.post("/api/topics/orders/messages?valueSubject=bills-value", "{}")))
                .allSatisfy(answer -> ActionsTest.assertAnswer(answer, 403, "error"));
        ActionsTest.assertAnswer(dave.get("/api/users/bob"), 200, "'quotas':null");
    }

    @Test
    void theRightToSeeATopicIsNoRightToDeleteIt() throws Exception {
        String plan = admin.preview("topics/bills/deletion", "{}").body();

        ActionsTest.assertAnswer(bob.preview("topics/bills/deletion", "{}"), 403, "the right to delete topic bills");
        ActionsTest.assertAnswer(bob.apply("topics/bills/deletion", plan), 403, "the right to delete topic bills");
    }

    @Test
    void theRightToReadIsCheckedBeforeAnyOffsetIsStored() throws Exception {
        try (Admin client = client()) {
            var group = new ResourcePattern(ResourceType.GROUP, "readers", PatternType.LITERAL);
            client.createAcls(List.of(
                            new AclBinding(group, allowed("ida", AclOperation.READ)),
                            right("ida", "orders", AclOperation.DESCRIBE)))
                    .all()
                    .get();

            var answer = logIn(client, "ida", "of-ida").preview("groups/readers/offsets", "{'to':'latest'}");

            ActionsTest.assertAnswer(answer, 403, "the right to read topic orders");
        }
    }

    @Test
    void aChangeIsLoggedWithItsUser() throws Exception {
        try (LogLines log = new LogLines(Actions.class.getName())) {
            alice.apply("topics/orders/settings", "{'name':'segment.ms','value':'86400001'}");

            assertThat(log.lines()).anyMatch(line -> line.contains("\"user\":\"alice\"") && line.contains("86400001"));
        }
    }

    @Test
    void theSettingsOfABrokerHoldNoPassword() throws Exception {
        assertThat(admin.get("/api/brokers/1/settings").body())
                .contains("sasl.jaas.config\",\"value\":null")
                .doesNotContain("of-alice");
        assertThat(admin.get("/api/brokers/1/settings?changeable").body())
                .contains("log.retention.ms")
                .doesNotContain("jaas");
    }

    @Test
    @Tag("long")
    void hotKeysNeedTheRightToRead() throws Exception {
        admin.post("/api/topics/bills/messages?plain&key=debtor", "a bill");

        assertThat(admin.get("/api/topics/bills/hot").body()).contains("debtor");
        assertThat(bob.get("/api/hot").body()).contains("bills").doesNotContain("debtor");
        assertThat(alice.get("/api/topics/bills/hot").statusCode()).isEqualTo(403);
    }

    private Admin client() {
        return Admin.create(Map.of(
                "bootstrap.servers",
                broker.bootstrapServers(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                PLAIN + "username=\"admin\" password=\"of-admin\";"));
    }

    private static void setPassword(Admin client, String user, String password) throws Exception {
        ScramCredentialInfo scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
        client.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(user, scram, password)))
                .all()
                .get(60, TimeUnit.SECONDS);
    }

    private static AclBinding right(String user, String topic, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL), allowed(user, operation));
    }

    /** The right to describe the cluster. */
    private static AclBinding sight(String user) {
        return new AclBinding(
                new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL),
                allowed(user, AclOperation.DESCRIBE));
    }

    private static AccessControlEntry allowed(String user, AclOperation operation) {
        return new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW);
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    @Test
    void everyRequestWithoutALoginIsAnsweredWithTheQuestionForOne() throws Exception {
        for (String path : new String[] {"/", "/console.html", "/api/now", "/live/now", "/none"}) {
            HttpRequest request = HttpRequest.newBuilder(
                            URI.create("http://" + broker.consoleEndpoint().orElseThrow() + path))
                    .build();
            HttpResponse<String> answer =
                    HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());

            assertThat(answer.statusCode()).as(path).isEqualTo(401);
            assertThat(answer.headers().firstValue("WWW-Authenticate"))
                    .hasValue("Basic realm=\"Ottla\", charset=\"UTF-8\"");
            assertThat(answer.body()).startsWith("{\"error\":");
        }
    }

    @Test
    void wrongPasswordsAndUnknownUsersAreRefused() throws Exception {
        assertThat(alice.get("/").statusCode()).isEqualTo(200);
        for (ConsoleUser wrong : List.of(
                ConsoleUser.of(broker, "alice", "of-bob"),
                ConsoleUser.of(broker, "bob", "of-alice"),
                ConsoleUser.of(broker, "alice", ""),
                ConsoleUser.of(broker, "bob", ""),
                ConsoleUser.of(broker, "alice", "x".repeat(40_000)),
                ConsoleUser.of(broker, "b".repeat(40_000), "of-bob"),
                ConsoleUser.of(broker, "carol", "of-carol"),
                ConsoleUser.of(broker, "", ""),
                ConsoleUser.of(broker, "\0alice", "of-alice"))) {
            HttpResponse<String> answer = wrong.get("/api/now");

            assertThat(answer.statusCode())
                    .as(wrong.name().length() + answer.body())
                    .isEqualTo(401);
            assertThat(answer.body()).doesNotContain("of-");
        }
        ConsoleUser beyondTheHeaders = ConsoleUser.of(broker, "alice", "x".repeat(200_000));
        assertThat(beyondTheHeaders.get("/api/now").statusCode()).isEqualTo(431);
    }

    @Test
    void usersOfPlainAndOfScramGetThePage() throws Exception {
        assertThat(alice.get("/").body()).contains("<html");
        assertThat(bob.get("/").body()).contains("<html");
    }

    /** The users ask for the same address, so a kept answer for one could reach the other. */
    @Test
    void eachUserSeesOnlyTheirTopicsEvenInKeptAnswers() throws Exception {
        List<String> forAlice = new ArrayList<>();
        List<String> forBob = new ArrayList<>();
        for (int round = 0; round < 5; round++) {
            forAlice.add(alice.get("/api/topics").body());
            forBob.add(bob.get("/api/topics").body());
        }
        assertThat(forAlice).allMatch(body -> body.contains("\"orders\"") && !body.contains("\"bills\""));
        assertThat(forBob).allMatch(body -> body.contains("\"bills\"") && !body.contains("\"orders\""));
        assertThat(admin.get("/api/topics").body()).contains("\"orders\"", "\"bills\"");
    }

    @Test
    void aMissingRightIsAnsweredWithKafkasReason() throws Exception {
        for (HttpResponse<String> answer : List.of(
                alice.get("/api/topics/bills"),
                alice.get("/api/topics/bills/messages"),
                alice.get("/api/topics/bills/settings"),
                alice.post("/api/topics/bills/messages", "a bill"),
                bob.get("/api/topics/bills/messages"),
                bob.get("/api/topics/bills/settings"),
                bob.post("/api/topics/bills/messages?plain", "a bill"))) {
            assertThat(answer.statusCode()).as(answer.uri() + answer.body()).isEqualTo(403);
            assertThat(answer.body()).containsIgnoringCase("topic authorization failed");
        }
        HttpResponse<String> group = alice.get("/api/groups/of-others");
        assertThat(group.statusCode()).as(group.body()).isEqualTo(403);
        assertThat(alice.post("/api/topics/orders/messages?plain", "an order").statusCode())
                .isEqualTo(200);
        assertThat(alice.get("/api/topics/orders/messages").body()).contains("an order");
    }

    @Test
    void pagesForAUserWithFewRightsHaveNullForWhatIsRefused() throws Exception {
        assertThat(alice.get("/api/now").body())
                .containsIgnoringCase("\"refused\":\"cluster authorization failed")
                .contains("\"traffic\":null", "\"folders\":null", "\"errors\":null");
        assertThat(alice.get("/api/cluster").body())
                .contains("\"folders\":null", "\"moves\":null", "\"controllers\":null", "\"leads\":null");
        assertThat(alice.get("/api/topics/orders").body()).contains("\"sizeBytes\":null", "\"readerCount\":null");
        assertThat(admin.get("/api/now").body())
                .contains("\"traffic\":[", "\"folders\":[{", "\"errors\":[")
                .doesNotContain("\"refused\"");
        assertThat(admin.get("/api/cluster").body()).contains("\"activeController\":1", "\"moves\":[]", "\"leads\":");
    }

    /**
     * The broker logs each refusal, and an open page asks all the time. Each of these users is new to the console, so
     * the first poll and the first survey happen within the test.
     */
    @ParameterizedTest
    @CsvSource({"erin, readers", "kim, orders"})
    void thePollsOfOpenPagesAreNeverLoggedAsRefused(String name, String visible) throws Exception {
        ConsoleUser user = ConsoleUser.of(broker, name, "of-" + name);
        try (LogLines log = new LogLines("kafka.authorizer.logger")) {
            StringBuilder pages = new StringBuilder();
            for (String page : List.of("now", "topics", "groups", "cluster", "history", "me")) {
                pages.append(user.get("/api/" + page).body());
            }

            assertThat(pages).contains("\"name\":\"" + visible + "\"", "All is well in what you may see");
            assertThat(log.lines())
                    .filteredOn(line -> line.contains("User:" + name))
                    .isEmpty();
        }
    }

    @Test
    void countsOfSomeTopicsAndGroupsDoNotStandForAll() throws Exception {
        assertThat(dave.get("/api/now").body()).contains("\"traffic\":[", "All is well in what you may see: ");
        assertThat(dave.get("/api/cluster").body()).contains("\"leads\":null", "\"folders\":[{");
        assertThat(dave.get("/api/topics/orders").body()).contains("\"readerCount\":null");

        // The administrator also sees the failed logins of other tests.
        assertThat(admin.get("/api/now").body()).containsAnyOf("All is well: ", "The cluster is healthy, but");
        assertThat(admin.get("/api/cluster").body()).doesNotContain("\"leads\":null");
        assertThat(admin.get("/api/topics/orders").body()).contains("\"readerCount\":1");
    }

    @ParameterizedTest
    @CsvSource({"fay, GET, /api/topics/orders/messages", "gus, POST, /api/topics/orders/messages", "hal, GET, /api/now"
    })
    void aPasswordThatChangesDuringAVisitIsAskedForAgain(String name, String method, String path) throws Exception {
        try (Admin client = client()) {
            ConsoleUser user = logIn(client, name, "old");
            logIn(client, name, "new");

            HttpResponse<String> answer =
                    method.equals("GET") ? user.get(path) : user.post(path + "?plain", "an order");

            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(401);
            assertThat(user.get("/").statusCode()).isEqualTo(401);
            assertThat(logIn(client, name, "old").get("/api/now").statusCode()).isEqualTo(200);
        }
    }

    /** Sets a password, and waits until the console accepts it. */
    private ConsoleUser logIn(Admin client, String name, String password) throws Exception {
        setPassword(client, name, password);
        ConsoleUser user = ConsoleUser.of(broker, name, password);
        int status;
        do {
            status = user.get("/").statusCode();
        } while (status != 200);
        return user;
    }
}
