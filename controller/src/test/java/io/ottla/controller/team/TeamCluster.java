package io.ottla.controller.team;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.AlterConfigs;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.CreatePartitions;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.DecidingCluster;
import io.ottla.controller.decide.FakeConfigRules;
import io.ottla.controller.decide.IncrementalAlterConfigs;
import io.ottla.controller.decide.partition.AlterPartitionReassignments;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sends a client's commands to a cluster of three brokers, and checks that a refused one writes nothing. */
final class TeamCluster {
    static final long MIB = 1 << 20;

    final DecidingCluster cluster = DecidingCluster.latest().withBrokers(1, 2, 3);

    /** The settings with which each replica counts so many MiB. */
    static Map<String, String> sized(long mib) {
        return Map.of("retention.bytes", Long.toString((mib - 1) * MIB), "segment.bytes", Long.toString(MIB));
    }

    static CreateTopics.NewTopic topic(String name, int partitions, int replicas, Map<String, String> settings) {
        return new CreateTopics.NewTopic(name, partitions, (short) replicas, List.of(), settings);
    }

    /** @param limits as in {@code "maxPartitions":10} */
    void declare(String prefix, String limits) {
        String value = "{\"owner\":\"payments\"" + (limits.isEmpty() ? "" : "," + limits) + "}";
        assertThat(configure(ConfigResource.CLUSTER_DEFAULT, Team.KEY + prefix, value))
                .isEmpty();
    }

    Optional<ApiError> create(String name, int partitions, int replicas, Map<String, String> settings) {
        return checked(errorsOf(new CreateTopics(List.of(topic(name, partitions, replicas, settings)), false))
                .getFirst());
    }

    List<Optional<ApiError>> errorsOf(Command<List<CreateTopics.Outcome>> creation) {
        return cluster.accept(creation).stream()
                .map(outcome -> outcome instanceof CreateTopics.Failed failed
                        ? Optional.of(failed.error())
                        : Optional.<ApiError>empty())
                .toList();
    }

    Optional<ApiError> grow(String topic, int count) {
        var growth = new CreatePartitions.Growth(topic, count, Optional.empty());
        return checked(cluster.accept(new CreatePartitions(List.of(growth), false))
                .getFirst()
                .error());
    }

    /** @param value null removes the key */
    Optional<ApiError> configure(String topic, String key, String value) {
        return configure(ConfigResource.topic(topic), key, value);
    }

    Optional<ApiError> configure(ConfigResource resource, String key, String value) {
        IncrementalAlterConfigs.Change change =
                value == null ? new IncrementalAlterConfigs.Delete() : new IncrementalAlterConfigs.Set(value);
        return checked(cluster.accept(new IncrementalAlterConfigs(Map.of(resource, Map.of(key, change)), false))
                .get(resource));
    }

    Optional<ApiError> replaceSettings(ConfigResource resource, Map<String, Optional<String>> settings) {
        return checked(cluster.accept(new AlterConfigs(Map.of(resource, settings), false))
                .get(resource));
    }

    /** Moves the first partition. Without replicas, cancels its move. */
    Optional<ApiError> move(String topic, Integer... replicas) {
        var target = new AlterPartitionReassignments.Target(
                topic, 0, Optional.of(List.of(replicas)).filter(ids -> !ids.isEmpty()));
        return checked(cluster.accept(new AlterPartitionReassignments(List.of(target), true))
                .getFirst());
    }

    TeamUse useOf(String prefix) {
        ClusterImage image = cluster.image();
        Teams teams = Teams.in(image);
        Team team = teams.byPrefix().get(prefix);
        return TeamUse.of(team, teams.topicsOf(team, image.topics()), image, new FakeConfigRules(), 1);
    }

    private Optional<ApiError> checked(Optional<ApiError> error) {
        error.ifPresent(refusal -> assertThat(cluster.lastRecords())
                .as("the records after %s", refusal)
                .isEmpty());
        return error;
    }

    static void assertRefused(Optional<ApiError> error, String... parts) {
        assertThat(error.map(ApiError::code)).contains(ErrorCode.POLICY_VIOLATION);
        assertThat(error.orElseThrow().message()).contains(parts).matches(TeamLedger::isRefusal);
    }
}
