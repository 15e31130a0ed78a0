package io.ottla.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.decide.CreateTopics.NewTopic;
import io.ottla.controller.decide.partition.AlterPartitionReassignments;
import io.ottla.controller.decide.token.CreateDelegationToken;
import io.ottla.controller.image.ClientQuotasImage.Entity;
import io.ottla.controller.image.ClientQuotasImage.Part;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.Footprint;
import io.ottla.controller.image.OctetString;
import io.ottla.controller.image.SecurityImage.ScramUser;
import io.ottla.controller.image.TokenKey;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.budget.StateKind;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.record.metadata.RemoveAccessControlEntryRecord;
import io.ottla.wire.record.metadata.RemoveDelegationTokenRecord;
import io.ottla.wire.record.metadata.RemoveTopicRecord;
import io.ottla.wire.record.metadata.RemoveUserScramCredentialRecord;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Clients add to the metadata until the budget of controller 1 is spent. */
class MetadataBudgetTest {
    private static final int LIMIT_BYTES = 1 << 20;
    private static final int COMMANDS_MAX = 5_000;
    private static final String LONG = "x".repeat(200);

    private final StateBudget budget = new StateBudget(LIMIT_BYTES, kind -> {});
    private final DecidingCluster cluster =
            DecidingCluster.latest().within(budget).withBrokers(1, 2, 3);

    enum Addition {
        TOPICS,
        PARTITIONS,
        GROUP_CONFIGS,
        WHOLE_CONFIGS,
        SUBSCRIPTIONS,
        QUOTAS,
        ACLS,
        USERS,
        TOKENS
    }

    private static Command<?> command(Addition addition, int index) {
        String name = LONG + index;
        return switch (addition) {
            case TOPICS -> topic(name, 1, false);
            case PARTITIONS ->
                index == 0
                        ? topic("wide", 1, false)
                        : new CreatePartitions(
                                List.of(new CreatePartitions.Growth("wide", 10 * index, Optional.empty())), false);
            case GROUP_CONFIGS -> set(new ConfigResource(ConfigResource.Type.GROUP, name));
            case WHOLE_CONFIGS ->
                new AlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.GROUP, name), Map.of("key", Optional.of("1"))),
                        false);
            case SUBSCRIPTIONS -> set(new ConfigResource(ConfigResource.Type.CLIENT_METRICS, name));
            case QUOTAS -> quota(name, Optional.of(1_000.0));
            case ACLS ->
                new CreateAcls(List.of(new Acl(
                        ResourceKind.TOPIC.code(), name, Acl.LITERAL, "User:a", "*", Operation.READ.code(), Acl.DENY)));
            case USERS -> {
                OctetString secret = OctetString.copyOf(ByteBuffer.allocate(32));
                yield new AlterUserScramCredentials(List.of(
                        new AlterUserScramCredentials.Upsertion(new ScramUser((byte) 1, name), 4096, secret, secret)));
            }
            case TOKENS -> new CreateDelegationToken("User:a", "User:a", List.of("User:" + name), 0);
        };
    }

    private static CreateTopics topic(String name, int partitions, boolean validateOnly) {
        return new CreateTopics(List.of(new NewTopic(name, partitions, (short) 3, List.of(), Map.of())), validateOnly);
    }

    private static CreateTopics topicOn(int broker, String name) {
        var assignment = new CreateTopics.Assignment(0, List.of(broker));
        return new CreateTopics(List.of(new NewTopic(name, -1, (short) -1, List.of(assignment), Map.of())), false);
    }

    private static IncrementalAlterConfigs set(ConfigResource resource) {
        return change(resource, new IncrementalAlterConfigs.Set("1"));
    }

    private static IncrementalAlterConfigs change(ConfigResource resource, IncrementalAlterConfigs.Change change) {
        return new IncrementalAlterConfigs(Map.of(resource, Map.of("retention.ms", change)), false);
    }

    private static AlterClientQuotas quota(String clientId, Optional<Double> limit) {
        return quota(new Entity(List.of(new Part(Part.CLIENT_ID, Optional.of(clientId)))), limit);
    }

    private static AlterClientQuotas quota(Entity entity, Optional<Double> limit) {
        var ops = List.of(new AlterClientQuotas.Op("producer_byte_rate", limit));
        return new AlterClientQuotas(List.of(new AlterClientQuotas.Alteration(entity, ops)), Set.of(), false);
    }

    /** Returns the index of the first command that is refused. */
    private int fill(IntFunction<Command<?>> commands) {
        for (int index = 0; index < COMMANDS_MAX; index++) {
            if (cluster.decide(commands.apply(index)) instanceof Decision.Rejected) {
                return index;
            }
            cluster.accept(commands.apply(index));
        }
        throw new AssertionError("no command was refused");
    }

    private void removeAll() {
        ClusterImage image = cluster.image();
        image.topics().byId().keySet().forEach(id -> cluster.apply(new RemoveTopicRecord().topicId(id)));
        cluster.image()
                .configs()
                .byResource()
                .keySet()
                .forEach(resource -> cluster.accept(new AlterConfigs(Map.of(resource, Map.of()), false)));
        image.quotas().byEntity().keySet().forEach(entity -> cluster.accept(quota(entity, Optional.empty())));
        image.security()
                .acls()
                .byId()
                .keySet()
                .forEach(id -> cluster.apply(new RemoveAccessControlEntryRecord().id(id)));
        image.security()
                .scram()
                .keySet()
                .forEach(user -> cluster.apply(
                        new RemoveUserScramCredentialRecord().name(user.name()).mechanism(user.mechanism())));
        image.security().tokens().keySet().forEach(id -> cluster.apply(new RemoveDelegationTokenRecord().tokenId(id)));
    }

    @ParameterizedTest
    @EnumSource
    void eachAdditionIsRefusedAtTheLimitUntilThereIsRoomAgain(Addition addition) {
        cluster.use(new TokenRules(Optional.of(new TokenKey("secret")), 1_000_000, 1_000_000, 1_000_000));
        int refused = fill(index -> command(addition, index));

        ApiError error = cluster.refuse(command(addition, refused));
        assertThat(error.code()).isEqualTo(ErrorCode.POLICY_VIOLATION);
        assertThat(error.message()).contains("no memory left", StateBudget.KEY);
        assertThat(budget.usedBytes()).isBetween(LIMIT_BYTES * 9L / 10, (long) LIMIT_BYTES);

        removeAll();
        assertThat(cluster.image().footprint()).isEqualTo(Footprint.NONE);
        assertThat(budget.usedBytes()).isZero();
        assertThat(fill(index -> command(addition, index))).isEqualTo(refused);
    }

    @Test
    void aValidationIsRefusedLikeTheCreation() {
        assertThat(cluster.refusalCode(topic("large", 1_000, true))).isEqualTo(ErrorCode.POLICY_VIOLATION);
    }

    @Test
    void coordinatorsAndTheOperatorGoOnWhenTopicsHaveSpentTheBudget() {
        fill(index -> command(Addition.TOPICS, index));

        assertThat(cluster.accept(topic(LONG + 0, 1, false)).getFirst()).isInstanceOf(CreateTopics.Failed.class);
        cluster.accept(set(ConfigResource.topic(LONG + 0)));
        cluster.accept(command(Addition.ACLS, 0));
        cluster.accept(quota("busy", Optional.of(1.0)));
        assertThat(cluster.refusalCode(topic("__transaction_state", 5_000, false)))
                .isEqualTo(ErrorCode.POLICY_VIOLATION);
        assertThat(cluster.accept(topic("__consumer_offsets", 50, false)).getFirst())
                .isInstanceOf(CreateTopics.Created.class);
        cluster.accept(change(ConfigResource.topic(LONG + 0), new IncrementalAlterConfigs.Delete()));
    }

    @Test
    void aFewTopicsAreAdmittedWhenGroupsHaveSpentTheBudget() {
        budget.open(StateKind.GROUPS).set(LIMIT_BYTES);

        assertThat(fill(index -> topicOn(1, "topic-" + index))).isBetween(1, 20);
    }

    @Test
    void anotherBrokerGetsNoMoreReplicasThanTheControllerCouldHold() {
        fill(index -> topicOn(2, "topic-" + index));

        assertThat(cluster.image().footprint().on(2)).isBetween(LIMIT_BYTES * 9L / 10, (long) LIMIT_BYTES);
        assertThat(cluster.refuse(topicOn(2, "one-more-topic")).message()).startsWith("Broker 2 would need");
        cluster.accept(topicOn(3, "elsewhere"));
    }

    @Test
    void aFullBrokerGetsAReplicaOnlyInPlaceOfALostOne() {
        cluster.withTopic("moved", List.of(List.of(1, 3)));
        fill(index -> topicOn(2, "t" + index));
        var move = new AlterPartitionReassignments(
                List.of(new AlterPartitionReassignments.Target("moved", 0, Optional.of(List.of(1, 2)))), true);
        assertThat(cluster.refusalCode(move)).isEqualTo(ErrorCode.POLICY_VIOLATION);

        cluster.accept(cluster.heartbeat(3, true, false));

        assertThat(cluster.accept(move)).containsExactly(Optional.empty());
    }

    /** The manual promises this. */
    @Test
    void theDefaultHeapTakesAHundredThousandPartitionsWithoutAWarning() {
        long heapBytes = 494L << 20;
        cluster.accept(new CreateTopics(
                List.of(new NewTopic("orders-of-customers-1", 1_000, (short) 1, List.of(), Map.of())), false));
        Footprint ofThousand = cluster.image().footprint();
        long onOneNode = ofThousand.on(1) + ofThousand.ofReplicasOn(2) + ofThousand.ofReplicasOn(3);

        assertThat(100 * onOneNode).isLessThan(StateBudget.defaultBytes(heapBytes) * 80 / 100);
    }
}
