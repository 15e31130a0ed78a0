package io.ottla.broker.security.acl;

import io.ottla.broker.text.LogText;
import io.ottla.controller.access.Asker;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.access.Ruling;
import io.ottla.wire.api.ApiKey;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs refused operations at INFO and allowed ones at DEBUG, with the client and the reason. The logger has the same
 * name as in Kafka. At most {@value #LINES_MAX} refusals a second are logged, and the rest are counted. So a client
 * cannot fill the disk. Any thread may call the methods.
 */
final class AuditLog {
    static final int LINES_MAX = 100;

    /** The most users that are remembered, so that a line about them is not repeated. */
    private static final int USERS_MAX = 100;

    /** The most groups of a user that a line names. */
    private static final int GROUPS_MAX = 10;

    /** Only controllers send these requests. */
    private static final Set<ApiKey> OF_ELECTIONS =
            Set.of(ApiKey.VOTE, ApiKey.BEGIN_QUORUM_EPOCH, ApiKey.END_QUORUM_EPOCH);

    private static final Logger LOG = LoggerFactory.getLogger("kafka.authorizer.logger");

    private final LongSupplier nanoTime;

    /** The upper 32 bits are the present second. The lower 32 bits count the refusals in that second. */
    private final AtomicLong refusals = new AtomicLong();

    private final Set<String> refusedControllers = ConcurrentHashMap.newKeySet();
    private final Set<String> refusedBeforeLoading = ConcurrentHashMap.newKeySet();

    record Question(Asker asker, ApiKey api, Operation operation, ResourceKind kind, String name) {}

    AuditLog(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Tells if {@link #decided} may log the ruling. For other rulings, it need not be called. */
    static boolean has(Ruling ruling) {
        return !ruling.isAllowed() || LOG.isDebugEnabled();
    }

    void decided(Ruling ruling, Question asked) {
        if (!ruling.isAllowed()) {
            refused(ruling, asked);
        } else if (LOG.isDebugEnabled()) {
            LOG.debug("{}", line("is allowed", ruling, asked));
        }
    }

    private void refused(Ruling ruling, Question asked) {
        String user = asked.asker().principal();
        boolean isEarly = ruling == Ruling.NOT_LOADED;
        if (OF_ELECTIONS.contains(asked.api()) && remember(refusedControllers, user)) {
            LOG.warn(
                    "The node at {} may not take part in elections, and waiting will not help. If it is a controller"
                            + " of this cluster, add {} to super.users of all controllers, and restart them."
                            + " An ACL is not enough, since ACLs are read only after an election",
                    asked.asker().address(),
                    LogText.printable(user));
        }
        if (isEarly && (refusedControllers.contains(user) || !remember(refusedBeforeLoading, user))) {
            // Nodes repeat their requests several times a second, and the reason is always the same.
            LOG.debug("{}", line("is refused", ruling, asked));
        } else {
            logWithinLimit(ruling, asked);
        }
    }

    /** Returns true if the user was added. */
    private static boolean remember(Set<String> users, String user) {
        return users.size() < USERS_MAX && users.add(user);
    }

    private void logWithinLimit(Ruling ruling, Question asked) {
        if (!LOG.isInfoEnabled()) {
            return;
        }
        long second = TimeUnit.NANOSECONDS.toSeconds(nanoTime.getAsLong()) & Integer.MAX_VALUE;
        long before =
                refusals.getAndUpdate(last -> last >>> Integer.SIZE == second ? last + 1 : second << Integer.SIZE | 1);
        boolean isNewSecond = before >>> Integer.SIZE != second;
        long logged = before & 0xFFFF_FFFFL;
        if (isNewSecond && logged > LINES_MAX) {
            LOG.info("{} more refusals were not logged", logged - LINES_MAX);
        }
        if (isNewSecond || logged < LINES_MAX) {
            LOG.info("{}", line("is refused", ruling, asked));
        } else if (logged == LINES_MAX) {
            // Their number follows only with the next refusal, which may never come.
            LOG.info("Further refusals of this second are only counted");
        }
    }

    static String line(String outcome, Ruling ruling, Question asked) {
        return LogText.printable(asked.asker().principal()) + " at "
                + asked.asker().address() + " " + outcome + " "
                + asked.operation() + " on " + asked.kind() + " " + LogText.printable(asked.name()) + " for "
                + asked.api().apiName() + ": "
                + ruling.reason()
                + groupsOf(asked.asker());
    }

    private static String groupsOf(Asker asker) {
        List<String> names = asker.groups().names();
        if (names.isEmpty()) {
            return "";
        }
        String first = names.stream().limit(GROUPS_MAX).map(LogText::printable).collect(Collectors.joining(", "));
        return "; its groups are " + first
                + (names.size() > GROUPS_MAX ? " and " + (names.size() - GROUPS_MAX) + " more" : "");
    }
}
