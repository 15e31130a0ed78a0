package io.ottla.compat.acl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.badinput.Requests;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Guarantee;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that clients without rights cannot find out which topics, groups and transactional ids exist. Sends each
 * request of {@link RightsTable} twice, for a missing and for an existing resource. Both answers must be the same.
 */
@Guarantee("authorization")
class HiddenResourcesTest {
    /** The address of a client that may do nothing. */
    private static final String STRANGER = "127.0.0.2";

    /** The address of a client with all rights to groups and transactional ids, and none to topics. */
    private static final String TENANT = "127.0.0.3";

    /** The names in the table's requests begin with this. No topic, group or transactional id has such a name. */
    private static final String MISSING = "no-";

    /**
     * The names that the test creates begin with this. To ask about them, the test replaces {@link #MISSING} in encoded
     * requests. Both prefixes must have the same length, because requests contain the lengths of names.
     */
    private static final String EXISTING = "my-";

    /**
     * Kafka's refusal of a request about ACLs describes the connection, with ports and hash codes that differ each
     * time. The first two characters are the length of the message.
     */
    private static final Pattern CONNECTION = Pattern.compile("..Request Request\\(.*?\\) needs ", Pattern.DOTALL);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void answersDoNotTellIfAResourceExists(TargetKind kind) throws IOException {
        TargetSettings settings = TargetSettings.in(folder)
                .withQuickGroups()
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("allow.everyone.if.no.acl.found", "true");
        try (Target target = kind.create(settings)) {
            target.start();
            create(target);

            assertThat(toldApart(new ClientAt(target, STRANGER), "")).isEmpty();
            assertThat(toldApart(new ClientAt(target, TENANT), "topic")).isEmpty();
        }
    }

    /** Creates a topic, a group and a transactional id, and the ACLs. */
    private static void create(Target target) {
        Clients.createTopic(target, EXISTING + "topic", 1, Map.of());
        try (Producer<String, String> producer =
                Clients.producer(target, Map.of("transactional.id", EXISTING + "id"))) {
            producer.initTransactions();
        }
        List<AclBinding> rules = new ArrayList<>();
        for (ResourceType type : Right.TYPES) {
            Right all = new Right(type, AclOperation.ALL);
            rules.add(all.rule(AclPermissionType.ALLOW, "127.0.0.1"));
            if (type == ResourceType.GROUP || type == ResourceType.TRANSACTIONAL_ID) {
                rules.add(all.rule(AclPermissionType.ALLOW, TENANT));
            }
        }
        try (Admin admin = Clients.admin(target)) {
            Clients.get(admin.alterConsumerGroupOffsets(
                            EXISTING + "group",
                            Map.of(new TopicPartition(EXISTING + "topic", 0), new OffsetAndMetadata(0)))
                    .all());
            Clients.get(admin.createAcls(rules).all());
        }
    }

    /**
     * Returns the requests whose answers tell if a resource exists.
     *
     * @param resource the kind of resource, such as {@code topic}; empty for all kinds
     */
    private static List<Row> toldApart(ClientAt client, String resource) throws IOException {
        List<Row> apart = new ArrayList<>();
        for (Row row : RightsTable.rows()) {
            String request = text(Requests.frame(row.api(), row.version(), row.request()));
            if (request.contains(MISSING + resource)) {
                String aboutMissing = answer(client, request);
                String aboutExisting = answer(client, existing(request, resource));
                if (!aboutExisting.equals(existing(aboutMissing, resource))) {
                    apart.add(row);
                }
            }
        }
        return apart;
    }

    private static String answer(ClientAt client, String request) throws IOException {
        return CONNECTION.matcher(text(client.answer(bytes(request)))).replaceAll("");
    }

    private static String existing(String text, String resource) {
        return text.replace(MISSING + resource, EXISTING + resource);
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(ISO_8859_1));
    }

    private static String text(ByteBuffer bytes) {
        return ISO_8859_1.decode(bytes).toString();
    }
}
