package io.ottla.broker.tier;

import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.IncrementalAlterConfigs;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The note in the metadata that this cluster has claimed a store. One broker alone cannot tell a new store from a bare
 * mount point or a wrong prefix. The note is a setting of all brokers, since Kafka keeps such settings without knowing
 * them. Safe from any thread.
 */
public final class ClusterClaim {
    public static final String KEY = "ottla.tier.claimed";

    private static final Logger LOG = LoggerFactory.getLogger(ClusterClaim.class);

    private final BiConsumer<IncrementalAlterConfigs, CommandReply<Map<ConfigResource, Optional<ApiError>>>> controller;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /** @param controller sends a command to the active controller */
    public ClusterClaim(
            BiConsumer<IncrementalAlterConfigs, CommandReply<Map<ConfigResource, Optional<ApiError>>>> controller) {
        this.controller = controller;
    }

    public static boolean isIn(ClusterImage image) {
        return image.configs().ofCluster().containsKey(KEY);
    }

    /** Asks for the note once. The next image shows whether that has worked. */
    void write() {
        var change = new IncrementalAlterConfigs(
                Map.of(ConfigResource.CLUSTER_DEFAULT, Map.of(KEY, new IncrementalAlterConfigs.Set("true"))), false);
        controller.accept(change, new CommandReply<>() {
            @Override
            public void done(Map<ConfigResource, Optional<ApiError>> outcomes) {
                outcomes.get(ConfigResource.CLUSTER_DEFAULT).ifPresent(ClusterClaim.this::warn);
            }

            @Override
            public void refused(ApiError error) {
                LOG.debug("No controller has taken {}: {}", KEY, error);
            }
        });
    }

    private void warn(ApiError error) {
        if (!hasWarned.getAndSet(true)) {
            LOG.warn(
                    "The controller refuses the setting {} with {}, so a broker that lacks the store may upload to"
                            + " another place. Give the brokers' user AlterConfigs on the cluster, and let any policy"
                            + " allow this key",
                    KEY,
                    error.code());
        }
    }
}
