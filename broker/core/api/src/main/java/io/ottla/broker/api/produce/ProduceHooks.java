package io.ottla.broker.api.produce;

import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.RestoredRange;
import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.util.List;
import java.util.Optional;

/**
 * The additions to Kafka's Produce.
 *
 * @param interceptors see each request, in this order
 * @param validator empty if no records are validated
 */
public record ProduceHooks(List<ProduceInterceptor> interceptors, Optional<RecordValidator> validator) {
    /** The hooks that each broker has: the count of the traffic between zones, and the appends of restores. */
    public static ProduceHooks builtIn(Partitions partitions, ClusterViews views) {
        ProduceInterceptor zones = (context, _, _) -> {
            if (partitions.zones().isPresent()) {
                partitions.zones().orElseThrow().countProduced(context);
            }
            return false;
        };
        ProduceInterceptor restores = (context, request, responder) -> {
            boolean isRestore = request.acks() == RestoredRange.ACKS;
            if (isRestore) {
                new RestoreRequest(partitions, views.current(), context, request, responder).handle();
            }
            return isRestore;
        };
        return new ProduceHooks(List.of(zones, restores), Optional.empty());
    }

    /** Returns true if an interceptor has taken the request. */
    boolean intercept(RequestContext context, ProduceRequest request, Responder<ProduceResponse> responder) {
        for (int i = 0; i < interceptors.size(); i++) {
            if (interceptors.get(i).takes(context, request, responder)) {
                return true;
            }
        }
        return false;
    }

    boolean validates(TopicSettings topic) {
        return validator.isPresent() && validator.get().appliesTo(topic);
    }
}
