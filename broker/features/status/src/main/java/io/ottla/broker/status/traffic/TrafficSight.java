package io.ottla.broker.status.traffic;

import io.ottla.broker.metrics.traffic.ClientName;
import io.ottla.broker.metrics.traffic.TrafficReport;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.session.Principal;
import io.ottla.controller.access.Operation;

/**
 * The traffic that a user may see. Each user sees the user's own traffic. A user with Describe on the cluster sees all
 * traffic. The same right shows the bytes of topics in the console, and the names of users.
 */
public record TrafficSight(String ownName, boolean hasAllUsers) {
    public static TrafficSight of(Principal viewer, Access access) {
        return new TrafficSight(ClientName.truncatedUser(viewer.accountName()), access.sees(Operation.DESCRIBE));
    }

    public boolean sees(String user) {
        return hasAllUsers || user.equals(ownName);
    }

    public TrafficReport partOf(TrafficReport all) {
        return hasAllUsers ? all : all.ofUser(ownName);
    }
}
