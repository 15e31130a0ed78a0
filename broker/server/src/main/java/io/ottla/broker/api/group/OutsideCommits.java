package io.ottla.broker.api.group;

import io.ottla.broker.dispatch.OwnCall;
import io.ottla.broker.dispatch.RequestContext;
import io.ottla.broker.peer.client.BackupMark;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.OffsetCommitResponse;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The commits of one connection that come from outside a group's members. A reset of offsets is such a commit, but so is
 * each one of a consumer that assigns its partitions itself. Only the consumer commits again and again, which would flood
 * the audit log.
 */
final class OutsideCommits {
    /** A connection that commits for more groups copies offsets, as a mirror does. */
    private static final int GROUPS_MAX = 100;

    /** The hashes of the ids, which may be long. The coordinators' shards add them. */
    private final Set<Integer> groups = ConcurrentHashMap.newKeySet();

    static OutsideCommits of(RequestContext context) {
        return context.connection().attachments().get(OutsideCommits.class, OutsideCommits::new);
    }

    /** Tells if the client seems to report its progress. */
    boolean isRoutine(RequestContext context, String groupId) {
        boolean isRepeated = groups.size() >= GROUPS_MAX || groups.contains(groupId.hashCode());
        return OwnCall.made(context)
                || groupId.equals(BackupMark.GROUP)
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
        if (isStored && groups.size() < GROUPS_MAX) {
            groups.add(groupId.hashCode());
        }
    }
}
