package io.ottla.compat.acl;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Guarantee;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests each row of {@link RightsTable}: a request, and the rights that it needs. A client with exactly these rights
 * gets no error about rights. A client that lacks only one of them gets the error that the row names for it. All
 * clients are anonymous. The rules tell them apart by their addresses.
 */
@Guarantee("authorization")
class RightsOfEachApiTest {
    private static final int ADDRESSES_IN_A_ROW = 250;

    /** The address of a client that may describe topics, and do nothing else. */
    private static final String OBSERVER = "127.0.0.2";

    private static final Set<Errors> REFUSALS = Set.of(
            Errors.TOPIC_AUTHORIZATION_FAILED,
            Errors.GROUP_AUTHORIZATION_FAILED,
            Errors.CLUSTER_AUTHORIZATION_FAILED,
            Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
            Errors.NETWORK_EXCEPTION,
            Errors.REQUEST_TIMED_OUT,
            Errors.UNKNOWN_SERVER_ERROR);

    @TempDir
    private Path folder;

    private final List<AclBinding> rules = new ArrayList<>();
    private final List<Case> cases = new ArrayList<>();

    /** @param refusal the expected error; null if the client is let through */
    private record Case(Row row, int port, String address, Errors refusal) {}

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void eachRightIsNeededAndAllAreEnough(TargetKind kind) {
        TargetSettings settings = TargetSettings.in(folder)
                .withQuickGroups()
                .withOpenController()
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("allow.everyone.if.no.acl.found", "true");
        try (Target target = kind.create(settings)) {
            target.start();
            allowAll("127.0.0.1");
            rules.add(Right.topic(AclOperation.DESCRIBE).rule(AclPermissionType.ALLOW, OBSERVER));
            RightsTable.rows().forEach(row -> plan(row, settings.port()));
            AdminRights.atControllers().forEach(row -> plan(row, settings.controllerPort()));
            try (Admin admin = Clients.admin(target)) {
                Clients.get(admin.createAcls(rules).all());
                // This call waits for the group coordinator to load. A coordinator that is still loading answers with
                // an error, which can hide a missing right.
                Clients.get(admin.listConsumerGroupOffsets("any").partitionsToOffsetAndMetadata());
            }

            List<String> wrong = new ArrayList<>();
            for (Case each : cases) {
                Set<Errors> errors = new ClientAt(target, each.port(), each.address()).ask(each.row());
                boolean isRight = each.refusal() == null
                        ? errors.stream().noneMatch(REFUSALS::contains)
                        : errors.contains(each.refusal());
                if (!isRight) {
                    wrong.add("%s: %s, not %s".formatted(each.row(), errors, each.refusal()));
                }
            }
            assertThat(wrong).isEmpty();
            anExistingTopicIsNotDeletedWithoutTheRight(target);
        }
    }

    /**
     * The topics in {@link RightsTable} do not exist. For such a topic, the {@link #OBSERVER} gets the same error with
     * and without the right to delete. This test therefore uses an existing topic.
     */
    private static void anExistingTopicIsNotDeletedWithoutTheRight(Target target) {
        Clients.createTopic(target, "kept", 1, Map.of());
        Row delete = Row.of(
                ApiKeys.DELETE_TOPICS,
                5,
                new DeleteTopicsRequestData().setTimeoutMs(10_000).setTopicNames(List.of("kept")));

        assertThat(new ClientAt(target, OBSERVER).ask(delete)).containsExactly(Errors.TOPIC_AUTHORIZATION_FAILED);
        try (Admin admin = Clients.admin(target)) {
            assertThat(Clients.get(admin.listTopics().names())).contains("kept");
        }
    }

    private void plan(Row row, int port) {
        String allowed = nextAddress();
        cases.add(new Case(row, port, allowed, null));
        for (Need need : row.needs()) {
            rules.add(need.anyOf().getFirst().rule(AclPermissionType.ALLOW, allowed));
            String refused = nextAddress();
            cases.add(new Case(row, port, refused, need.refusal()));
            allowAll(refused);
            need.anyOf().forEach(right -> rules.add(right.rule(AclPermissionType.DENY, refused)));
        }
    }

    private void allowAll(String address) {
        Right.TYPES.forEach(
                type -> rules.add(new Right(type, AclOperation.ALL).rule(AclPermissionType.ALLOW, address)));
    }

    private String nextAddress() {
        return "127.0.%d.%d".formatted(1 + cases.size() / ADDRESSES_IN_A_ROW, 1 + cases.size() % ADDRESSES_IN_A_ROW);
    }
}
