package io.ottla.broker.console.wiring;

import io.ottla.broker.config.Listener;
import io.ottla.broker.console.schema.OwnRegistry;
import io.ottla.broker.part.Broker;
import io.ottla.broker.part.Node;
import io.ottla.broker.schemas.SchemaService;
import io.ottla.broker.schemas.wiring.RegistryPort;

/** Lets the console read and register schemas without HTTP. A console without the registry does not load this class. */
final class RegistryAccess {
    private RegistryAccess() {}

    /** @param source the listener whose security the console has */
    static OwnRegistry of(RegistryPort port, Broker broker, Listener source, Node node) {
        SchemaService service = port.service();
        return new OwnRegistry(
                service,
                new OwnRegistry.Routes(service::answer, service::rehearse),
                broker.network().authorizer(),
                source.name(),
                node.clockMs());
    }
}
