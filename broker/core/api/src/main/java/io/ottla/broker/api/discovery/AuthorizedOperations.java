package io.ottla.broker.api.discovery;

import io.ottla.broker.net.dispatch.Access;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;

/**
 * The operations that a client may perform on a resource, as responses report them (KIP-430). Each operation is one
 * bit. Without an authorizer, every client may perform all operations.
 */
public final class AuthorizedOperations {
    private static final int READ = 1 << 3;
    private static final int WRITE = 1 << 4;
    private static final int CREATE = 1 << 5;
    private static final int DELETE = 1 << 6;
    private static final int ALTER = 1 << 7;
    private static final int DESCRIBE = 1 << 8;
    private static final int CLUSTER_ACTION = 1 << 9;
    private static final int DESCRIBE_CONFIGS = 1 << 10;
    private static final int ALTER_CONFIGS = 1 << 11;
    private static final int IDEMPOTENT_WRITE = 1 << 12;

    /** The value for clients that did not ask. */
    public static final int NOT_ASKED = Integer.MIN_VALUE;

    public static final int ALL_OF_TOPIC =
            READ | WRITE | CREATE | DELETE | ALTER | DESCRIBE | DESCRIBE_CONFIGS | ALTER_CONFIGS;

    public static final int ALL_OF_CLUSTER =
            CREATE | ALTER | DESCRIBE | CLUSTER_ACTION | DESCRIBE_CONFIGS | ALTER_CONFIGS | IDEMPOTENT_WRITE;

    public static final int ALL_OF_GROUP = READ | DELETE | DESCRIBE | DESCRIBE_CONFIGS | ALTER_CONFIGS;

    private AuthorizedOperations() {}

    public static int ofTopic(Access access, String name) {
        return access.allowed(ALL_OF_TOPIC, ResourceKind.TOPIC, name);
    }

    public static int ofGroup(Access access, String groupId) {
        return access.allowed(ALL_OF_GROUP, ResourceKind.GROUP, groupId);
    }

    /** Returns 0 for a client without the right to describe the cluster. */
    public static int ofCluster(Access access) {
        return access.sees(Operation.DESCRIBE)
                ? access.allowed(ALL_OF_CLUSTER, ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME)
                : 0;
    }
}
