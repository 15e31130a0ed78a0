package io.ottla.broker.api.group;

import io.ottla.broker.net.dispatch.OwnCall;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.peer.client.BackupMark;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.OffsetCommitResponse;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The commits of one connection that come from outside a group's members. A reset of offsets is such a commit, but so is
 * each one of a consumer that assigns its partitions itself. Only the consumer commits again and again, which would flood
 * the audit log.
 */
final class OutsideCommits {
    /** A connection that commits for more groups copies offsets, as a mirror does. */
    private static final int GROUPS_MAX = 100;

    /** With more commits for one group, a client is a consumer even if it has a name such as {@code admin-service}. */
    private static final int RESETS_MAX = 20;

    /** The commits by the hash of the group's id, which may be long. The coordinators' shards count them. */
    private final Map<Integer, Integer> groups = new ConcurrentHashMap<>();

    static OutsideCommits of(RequestContext context) {
        return context.connection().attachments().get(OutsideCommits.class, OutsideCommits::new);
    }

    /** Tells if the client seems to report its progress. */
    boolean isRoutine(RequestContext context, String groupId) {
        int commits = groups.getOrDefault(groupId.hashCode(), 0);
        boolean isRepeated = groups.size() >= GROUPS_MAX || commits > 0;
        return OwnCall.made(context)
                || groupId.equals(BackupMark.GROUP)
                || commits >= RESETS_MAX
                || (isRepeated && !isAdminTool(context.clientId()));
    }

    /** Kafka's admin client calls itself {@code adminclient-1}. Its consumer puts the group's id into its own. */
    private static boolean isAdminTool(String clientId) {
        return clientId.toLowerCase(Locale.ROOT).contains("admin") && !clientId.startsWith("consumer-");
    }

    /** A commit that has failed does not count, since the tool will repeat it. */
    void note(String groupId, OffsetCommitResponse response) {
        boolean isStored = response.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> partition.errorCode() == ErrorCode.NONE.code());
        if (isStored && (groups.size() < GROUPS_MAX || groups.containsKey(groupId.hashCode()))) {
            groups.merge(groupId.hashCode(), 1, (before, one) -> Math.min(before + one, RESETS_MAX));
        }
    }
}
