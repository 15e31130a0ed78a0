package io.ottla.broker.security.sasl;

import java.util.Optional;

/** This node's logins at other nodes. Empty where nodes let each other in without a login. */
public record OwnLogins(Optional<ClientLogin> atBrokers, Optional<ClientLogin> atControllers) {
    public static final OwnLogins NONE = new OwnLogins(Optional.empty(), Optional.empty());

    /** Called when the node has stopped. */
    public void stop() {
        atBrokers.ifPresent(ClientLogin::stop);
        atControllers.ifPresent(ClientLogin::stop);
    }
}
