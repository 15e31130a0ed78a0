package io.ottla.broker.rest.http;

import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.rest.form.RegistryAccess;
import io.ottla.broker.rest.send.Producer;
import java.util.Optional;

/**
 * What the requests of a port share.
 *
 * @param registry empty on a node without one
 */
public record Services(
        Entrance entrance,
        Throttles throttles,
        Producer producer,
        Optional<RegistryAccess> registry,
        HeapRoom room,
        Metrics metrics) {}
