package io.ottla.broker.console;

import io.ottla.broker.console.access.OwnAuthorizer;
import io.ottla.broker.console.action.Declarations;
import io.ottla.broker.console.history.Recorder;
import io.ottla.broker.console.schema.OwnRegistry;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.status.lag.OwnQueues;
import io.ottla.controller.team.Teams;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The facts that the console reads from its own broker directly, and not as a client.
 *
 * @param registry empty without {@code ottla.schemas.listener}
 * @param mirrors empty if the settings name no source
 * @param declarations reads what the next start would add
 */
public record OwnFacts(
        Metrics metrics,
        Findings.Source findings,
        OwnQueues queues,
        Optional<OwnRegistry> registry,
        Optional<MirrorLags> mirrors,
        OwnAuthorizer authorizer,
        Supplier<Declarations> declarations,
        Supplier<Teams> teams,
        Recorder history) {}
