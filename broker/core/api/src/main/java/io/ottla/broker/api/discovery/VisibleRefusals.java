package io.ottla.broker.api.discovery;

import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.refusal.Cause;
import io.ottla.broker.refusal.Client;
import io.ottla.broker.refusal.Refusal;
import io.ottla.broker.refusal.Refusals;
import io.ottla.broker.refusal.Tally;
import io.ottla.controller.access.Operation;
import java.util.ArrayList;
import java.util.List;

/**
 * Chooses the refusals that a user may see. Each user sees the user's own refusals. A user with Alter on the cluster sees
 * all, since that user can grant any right anyway. A monitor with Describe on the cluster also learns that the broker has
 * failed, but not for which client.
 */
public final class VisibleRefusals {
    private VisibleRefusals() {}

    public static List<Tally> of(RequestContext context) {
        List<Tally> all = context.connection()
                .attachments()
                .refusals()
                .map(Refusals::recent)
                .orElse(List.of());
        if (all.isEmpty() || context.access().sees(Operation.ALTER)) {
            return all;
        }
        Client viewer = context.client();
        boolean isMonitor = context.access().sees(Operation.DESCRIBE);
        List<Tally> visible = new ArrayList<>();
        for (Tally tally : all) {
            if (tally.client().belongsTo(viewer)) {
                visible.add(hasSecretName(tally, context) ? tally.withoutResource() : tally);
            } else if (isMonitor && tally.latest().cause() == Cause.BROKER_FAILED) {
                visible.add(tally.anonymous());
            }
        }
        return visible;
    }

    private static boolean hasSecretName(Tally tally, RequestContext viewer) {
        return tally.latest()
                .resource()
                .filter(Refusal.Resource::mayBeSecret)
                .filter(resource -> !viewer.access().sees(Operation.DESCRIBE, resource.kind(), resource.name()))
                .isPresent();
    }
}
