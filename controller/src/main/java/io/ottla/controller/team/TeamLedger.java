package io.ottla.controller.team;

import io.ottla.broker.text.Words;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.decide.Reassignment;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.record.metadata.ConfigRecord;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Holds the changes of one command to the limits of teams. Each {@code admit} method returns a refusal, or else counts
 * the change for the rest of the command.
 *
 * <p>Only growth is refused, so a team that is over a limit can still shrink, and change other things. A team's topics
 * are added up once in a command, and only if it grows under a limit.
 */
public final class TeamLedger {
    private static final String REFUSAL = "Team limit for the prefix ";
    private static final String CANCEL_FIRST =
            " Cancel the running reassignment first, since its new replicas would count too.";

    private final ClusterImage image;
    private final Teams teams;
    private final Claims claims;
    private final Map<Team, Claim> stored = new HashMap<>();
    private final Map<Team, Claim> admitted = new HashMap<>();

    public TeamLedger(DecisionInput input) {
        this.image = input.image();
        this.teams = Teams.in(image);
        this.claims = new Claims(image, input.rules().configs(), input.rules().nodeId());
    }

    /** Tells if an error's message, which may have come from another node, is that of a team's limit. */
    public static boolean isRefusal(String message) {
        return message != null && message.contains(REFUSAL);
    }

    /** Admits the partitions of a new topic, or further ones of an existing topic. They have equally many replicas. */
    public Optional<ApiError> admitPartitions(
            String topic, Map<String, String> settings, List<PartitionRegistration> added) {
        return teams.teamOf(topic).flatMap(team -> {
            int replicas = added.getFirst().replicas().size();
            Claim claim = claims.of(added.size(), (long) added.size() * replicas, settings);
            return refusalOfReplicas(team, topic, replicas).or(() -> admit(team, topic, settings, claim));
        });
    }

    /** @param records the valid changes of the resource's settings */
    public Optional<ApiError> admitSettings(ConfigResource resource, List<VersionedRecord> records) {
        if (resource.type() != ConfigResource.Type.TOPIC || records.isEmpty()) {
            return Optional.empty();
        }
        return teams.teamOf(resource.name()).flatMap(team -> {
            TopicImage topic = image.topics().topic(resource.name());
            Map<String, String> settings = new HashMap<>(image.configs().of(resource));
            for (VersionedRecord record : records) {
                if (record.message() instanceof ConfigRecord change) {
                    settings.compute(change.name(), (_, _) -> change.value());
                }
            }
            return admit(
                    team, topic.name(), settings, claims.of(topic, settings).minus(claims.of(topic)));
        });
    }

    /**
     * Admits a reassignment. Removed replicas count until they are gone.
     *
     * <p>A move that replaces another can add replicas, although its target has no more than before. For example, after
     * a move from broker 1 to 2 is changed to broker 3, a cancellation keeps the replicas on both 1 and 2.
     */
    public Optional<ApiError> admitMove(String topic, Reassignment present, Reassignment next) {
        return teams.teamOf(topic).flatMap(team -> {
            int wanted = next.finished().replicas().size();
            Optional<ApiError> tooFew = wanted < present.finished().replicas().size()
                    ? refusalOfReplicas(team, topic, wanted)
                    : Optional.empty();
            Map<String, String> settings = image.configs().ofTopic(topic);
            Claim added = claims.of(0, Math.max(0, Claims.replicasOf(next) - Claims.replicasOf(present)), settings);
            String advice = wanted < Claims.replicasOf(next) ? CANCEL_FIRST : "";
            return tooFew.or(() -> admit(team, topic, settings, added)
                    .map(refusal -> new ApiError(refusal.code(), refusal.message() + advice)));
        });
    }

    private static Optional<ApiError> refusalOfReplicas(Team team, String topic, int replicas) {
        int min = team.minReplicas().orElse(1);
        return replicas < min
                ? refusal(team, "at least " + min + " replicas. The topic " + topic + " would have " + replicas + ".")
                : Optional.empty();
    }

    private Optional<ApiError> admit(Team team, String topic, Map<String, String> settings, Claim growth) {
        Optional<ApiError> refusal =
                refusalOfPartitions(team, growth).or(() -> refusalOfBytes(team, topic, settings, growth));
        if (refusal.isEmpty()) {
            admitted.merge(team, growth, Claim::plus);
        }
        return refusal;
    }

    private Optional<ApiError> refusalOfPartitions(Team team, Claim growth) {
        if (team.maxPartitions().isEmpty() || growth.partitions() == 0) {
            return Optional.empty();
        }
        int max = team.maxPartitions().getAsInt();
        long used = useOf(team).partitions();
        return used + growth.partitions() <= max
                ? Optional.empty()
                : refusal(
                        team,
                        "at most " + Words.some(max, "partition") + ". The team has " + used
                                + ", and the change would add " + growth.partitions() + ".");
    }

    private Optional<ApiError> refusalOfBytes(Team team, String topic, Map<String, String> settings, Claim growth) {
        // Any bound is less than none, although the topic's bytes count only from then on.
        boolean grows = growth.unboundedReplicas() > 0
                || (growth.unboundedReplicas() == 0 && growth.bytes().signum() > 0);
        if (team.maxBytes().isEmpty() || !grows) {
            return Optional.empty();
        }
        long max = team.maxBytes().getAsLong();
        Claim used = useOf(team);
        String standing =
                "at most " + Words.size(max) + " at full retention. The team has " + Words.size(used.bytesAsLong());
        if (growth.unboundedReplicas() > 0) {
            return refusal(
                    team,
                    standing + ", and the topic " + topic + " could grow without end. "
                            + (claims.deletes(settings)
                                    ? "Set its retention.bytes."
                                    : "Its cleanup.policy lacks delete, so it needs a prefix without a limit of bytes."));
        }
        return used.plus(growth).bytes().compareTo(BigInteger.valueOf(max)) <= 0
                ? Optional.empty()
                : refusal(
                        team,
                        standing + ", and the change would add " + Words.size(growth.bytesAsLong())
                                + ". Each replica counts with retention.bytes plus segment.bytes.");
    }

    private Claim useOf(Team team) {
        return stored.computeIfAbsent(
                        team,
                        _ -> teams.topicsOf(team, image.topics()).stream()
                                .map(claims::of)
                                .reduce(Claim.NONE, Claim::plus))
                .plus(admitted.getOrDefault(team, Claim.NONE));
    }

    private static Optional<ApiError> refusal(Team team, String limitAndUse) {
        return Optional.of(new ApiError(
                ErrorCode.POLICY_VIOLATION,
                REFUSAL + "'" + team.prefix() + "' of " + team.owner() + ": " + limitAndUse));
    }
}
