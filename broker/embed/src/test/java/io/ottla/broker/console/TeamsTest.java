package io.ottla.broker.console;

import static io.ottla.broker.console.ActionsTest.assertAnswer;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.schemas.http.RegistryClient;
import io.ottla.broker.security.audit.AuditLine;
import io.ottla.controller.access.AccessKeys;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the routes that a team's member and an auditor need, on a broker with declared users. */
@Tag("full")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TeamsTest {
    private static final String USER = """
            apiVersion: kafka.strimzi.io/v1
            kind: KafkaUser
            metadata: {name: NAME}
            spec:
              authentication: {type: scram-sha-512, password: {valueFrom: {secretKeyRef: {name: logins, key: all}}}}
              authorization: {type: simple, acls: [{resource: {type: topic, RESOURCE}, operations: [RIGHT]}]}
              quotas: {producerByteRate: 1000000}
            """;

    private Path folder;
    private Ottla broker;
    private ConsoleUser admin;
    private ConsoleUser owner;
    private ConsoleUser auditor;

    @BeforeAll
    void start(@TempDir Path declared) throws Exception {
        folder = declared;
        Files.writeString(Files.createDirectory(folder.resolve("logins")).resolve("all"), "sesame");
        declare("owner", "name: pay., patternType: prefix", "All");
        declare("auditor", "name: '*'", "Describe");
        declare("leaver", "name: pay", "Read");
        broker = Ottla.start(Settings.builder()
                .temporaryData()
                .set("listeners", "SASL_PLAINTEXT://localhost:0")
                .set("security.inter.broker.protocol", "SASL_PLAINTEXT")
                .set("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-512")
                .set(
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required user_admin=\"of-admin\";")
                .set("authorizer.class.name", AccessKeys.STANDARD)
                .set("super.users", "User:admin;User:CN=node")
                .set("ottla.console.listener", ":0")
                .set("ottla.console.writes", "admin")
                .set("ottla.schemas.listener", ":0")
                .set("ottla.provision.topics", "pay.cards:1")
                .set("ottla.provision.files", folder.toString())
                .build());
        admin = ConsoleUser.of(broker, "admin", "of-admin");
        owner = ConsoleUser.of(broker, "owner", "sesame");
        auditor = ConsoleUser.of(broker, "auditor", "sesame");
        owner.await("/api/topics/pay.cards/search", "'problems':[]");
    }

    private void declare(String name, String resource, String right) throws Exception {
        Files.writeString(
                folder.resolve(name + ".yaml"),
                USER.replace("NAME", name).replace("RESOURCE", resource).replace("RIGHT", right));
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    @Test
    void aRemovalThatTheNextStartWouldUndoSaysSoUntilTheFileIsGone() throws Exception {
        String acl = "{'remove':[{'principal':'User:leaver','operation':'READ','kind':'TOPIC','resource':'pay'}]}";
        String quota = "{'entity':{'user':'leaver'},'key':'producer_byte_rate','value':null}";

        assertAnswer(admin.preview("users/leaver/deletion", "{}"), 200, "'declared':true");
        assertAnswer(admin.preview("topics/pay.cards/deletion", "{}"), 200, "'declared':true");
        assertThat(admin.change("acls", acl)).contains("\"declared\":true");
        assertThat(admin.change("quotas", quota)).contains("\"declared\":true");

        Files.delete(folder.resolve("leaver.yaml"));
        assertThat(admin.change("users/leaver/deletion", "{}")).doesNotContain("declared");
    }

    @Test
    void aSearchFindsTheAclsThatCoverAName() throws Exception {
        assertAnswer(admin.get("/api/acls?find=pay.cards"), 200, "'acls':[],'coveringCount':2");
        assertAnswer(admin.get("/api/acls"), 200, "'coveringCount':0");
    }

    @Test
    void superUsersAndUsersOfPlainAreListed() throws Exception {
        assertAnswer(admin.get("/api/users?find=admin"), 200, "'superUser':true,'plain':true");
        assertAnswer(admin.get("/api/users?find=node"), 200, "'superUser':true,'plain':false");
    }

    @Test
    void aMessageIsAuditedWithoutItsContent() throws Exception {
        try (LogLines log = new LogLines(AuditLine.LOGGER)) {
            owner.post("/api/topics/pay.cards/messages?key=private", "private");
            auditor.post("/api/topics/pay.cards/messages", "private");

            assertThat(log.everything().replace('"', '\''))
                    .containsPattern("User:owner.*'at':'topics/pay.cards/messages','result':.*offset")
                    .containsPattern("User:auditor.*'at':'topics/pay.cards/messages','error':'status 403'")
                    .doesNotContain("private");
        }
    }

    @Test
    void aMemberLearnsItsOwnRightsAndNoOthers() throws Exception {
        assertAnswer(auditor.get("/api/me?topic=pay.cards"), 200, "'allowed':['DESCRIBE']}],'user':'auditor'");
        assertAnswer(owner.get("/api/topics/pay.cards/users"), 403, "Describe on the cluster");
        assertAnswer(owner.get("/api/topics/other/count"), 403, "error");
    }

    @Test
    void aSampleNeedsTheRightToEachReference() throws Exception {
        admin.change("subjects", "{'subject':'staff-value','schema':'salary'}");
        admin.change(
                "subjects",
                "{'subject':'pay.wages-value','schema':'@staff','references':[{'name':'staff','subject':'staff-value','version':1}]}");

        assertAnswer(auditor.get("/api/topics/pay.wages/encodings"), 200, "@staff");
        assertAnswer(owner.get("/api/topics/pay.wages/encodings"), 200, "'samples':[]");
    }

    @Test
    void aLevelNeedsTheRightAndAFreshPreview() throws Exception {
        String path = "subjects/pay.loans-value/level";
        RegistryClient.of(broker).as("admin", "of-admin").idOf("pay.loans-value", "id");
        String plan = owner.preview(path, "{'level':'NONE'}").body();

        assertAnswer(auditor.apply(path, plan), 403, "error");
        assertAnswer(owner.preview(path, "{'level':'SOME'}"), 422, "Use one of");
        assertAnswer(admin.preview("subjects//level", "{'level':'NONE'}"), 400, "must name a subject");
        owner.change(path, "{'level':'FULL'}");
        assertAnswer(owner.apply(path, plan), 409, "FULL now");
        owner.change(path, "{'level':null}");
        assertAnswer(owner.preview(path, "{'level':'FULL'}"), 200, "'before':'BACKWARD'");
    }
}
