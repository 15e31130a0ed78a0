package io.ottla.broker.api.group;

import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.refusal.Cause;
import io.ottla.broker.refusal.Refusal;
import io.ottla.controller.access.ResourceKind;
import java.util.Optional;

/**
 * Notices a consumer that polls too rarely. Such a consumer leaves its group, and joins again at its next poll, on the
 * same connection. Each connection has one instance, for the thread that handles its current request.
 */
final class Departures {
    /** Java's consumer gives this reason when it has exceeded {@code max.poll.interval.ms} (KIP-800). */
    private static final String POLL_TIMEOUT = "consumer poll timeout has expired";

    private boolean hasJustLeft;

    /** @param reason null if the client has given none */
    static void left(RequestContext context, String groupId, String reason) {
        if (reason != null && reason.startsWith(POLL_TIMEOUT)) {
            note(context, groupId, Cause.POLL_TOO_SLOW);
        } else {
            context.connection().attachments().get(Departures.class, Departures::new).hasJustLeft = true;
        }
    }

    static void joins(RequestContext context, String groupId) {
        Optional<Departures> known = context.connection().attachments().find(Departures.class);
        if (known.isPresent() && known.get().hasJustLeft) {
            known.get().hasJustLeft = false;
            note(context, groupId, Cause.MEMBER_REJOINS);
        }
    }

    private static void note(RequestContext context, String groupId, Cause cause) {
        context.refuse(new Refusal(cause, Optional.of(new Refusal.Resource(ResourceKind.GROUP, groupId)), ""));
    }
}
