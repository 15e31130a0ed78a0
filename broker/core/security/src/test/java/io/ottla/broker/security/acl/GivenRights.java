package io.ottla.broker.security.acl;

import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.session.Principal;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.header.RequestHeader;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.Set;

/** For tests: allows everything, except on the resources that a test denies. */
public final class GivenRights implements Access {
    private final Set<String> denied = new HashSet<>();

    /** Denies everything on the resource of this name. */
    public void deny(String name) {
        denied.add(name);
    }

    @Override
    public boolean may(Operation operation, ResourceKind kind, String name) {
        return !denied.contains(name);
    }

    @Override
    public boolean sees(Operation operation, ResourceKind kind, String name) {
        return may(operation, kind, name);
    }

    @Override
    public boolean mayWithAny(Operation operation, ResourceKind kind) {
        return true;
    }

    @Override
    public Access of(Principal principal, InetAddress address, RequestHeader header) {
        return this;
    }
}
