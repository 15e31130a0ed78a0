package io.ottla.broker.observe.console;

import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.observe.console.schema.OwnRegistry;
import io.ottla.broker.observe.lag.OwnQueues;
import io.ottla.controller.access.AccessPolicy;
import java.util.Optional;

/**
 * The facts that the console reads from its own broker directly, and not as a client.
 *
 * @param registry empty without {@code ottla.schemas.listener}
 * @param mirrors empty if the settings name no source
 * @param policy empty without an authorizer, and if that is a plug-in
 */
public record OwnFacts(
        Metrics metrics,
        Findings.Source findings,
        OwnQueues queues,
        Optional<OwnRegistry> registry,
        Optional<MirrorLags> mirrors,
        Optional<AccessPolicy> policy) {}
