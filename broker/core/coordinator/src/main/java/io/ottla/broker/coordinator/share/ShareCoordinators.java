package io.ottla.broker.coordinator.share;

import io.ottla.broker.coordinator.runtime.CoordinatorMetrics;
import io.ottla.broker.coordinator.runtime.CoordinatorReply;
import io.ottla.broker.coordinator.runtime.Coordinators;
import io.ottla.broker.coordinator.share.StateCommand.Request;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.data.share.state.StateAnswer;
import io.ottla.broker.metrics.Metrics;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.wire.api.ErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The share coordinators of this broker. Any thread may use them. */
public final class ShareCoordinators implements OwnCoordinators {
    public static final String TOPIC = ShareStates.TOPIC;

    private final Coordinators<StateCommand, StateEvent, StateAnswer<?>> coordinators;

    /** Starts the coordinators at once. They have no sessions that could time out before clients are let in. */
    public ShareCoordinators(ShareCoordinatorSettings settings, PartitionService partitions, Metrics metrics) {
        ClusterViews views = partitions.views();
        var kind =
                new ShareStateKind(settings, key -> key.existsIn(views.current().image()));
        coordinators = new Coordinators<>(kind, partitions, new CoordinatorMetrics(metrics, "share_coordinator"));
        coordinators.begin();
    }

    @Override
    public <T> void ask(Request<T> request, Consumer<StateAnswer<T>> then) {
        coordinators.send(request.key().coordinatorKey(), request, new CoordinatorReply<>() {
            // The machine answers each request with the value that the request's type names.
            @SuppressWarnings("unchecked")
            @Override
            public void reply(StateAnswer<?> answer) {
                then.accept((StateAnswer<T>) answer);
            }

            @Override
            public void reject(ErrorCode error) {
                // The record that is too large is the coordinator's own, not one of the client.
                then.accept(StateAnswer.failed(
                        error == ErrorCode.MESSAGE_TOO_LARGE ? ErrorCode.UNKNOWN_SERVER_ERROR : error));
            }
        });
    }

    /** Passes on a new cluster image. Called by one thread, in the order of the images. */
    public void clusterChanged(ClusterImage image, ImageDelta delta) {
        coordinators.clusterChanged(image, delta);
    }

    /** Ends all coordinators. The future completes when all have ended. */
    public CompletableFuture<Void> stop() {
        return coordinators.stop();
    }
}
