package io.ottla.broker.node;

import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.net.dispatch.Authorizer;
import io.ottla.broker.part.Gatekeeper;
import io.ottla.broker.security.acl.AclAuthorizer;
import io.ottla.broker.security.acl.LetterAuthorizer;
import io.ottla.controller.Controller;
import io.ottla.controller.access.AccessKeys;
import io.ottla.controller.access.AccessPolicy;
import java.util.Optional;

/** Makes the authorizer that the settings ask for. */
public final class Authorizers {
    private Authorizers() {}

    static Authorizer of(NodeConfig settings, Controller controller, Gatekeeper gatekeeper) {
        return new LetterAuthorizer(gatekeeper.around(builtIn(settings, controller)), controller::image);
    }

    private static Authorizer builtIn(NodeConfig settings, Controller controller) {
        Optional<AccessPolicy> policy = AccessKeys.policy(settings.configs().given());
        if (policy.isEmpty()) {
            return Authorizer.NONE;
        }
        AclAuthorizer authorizer = new AclAuthorizer(policy.get(), controller::image);
        // Listeners are called only after this node has caught up with the metadata log, which holds the ACLs.
        controller.addListener((before, after, delta) -> authorizer.aclsAreLoaded());
        return authorizer;
    }
}
