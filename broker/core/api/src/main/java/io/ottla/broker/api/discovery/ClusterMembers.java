package io.ottla.broker.api.discovery;

import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.wire.message.DescribeClusterResponse;

/**
 * Lists the nodes for answers to DescribeCluster. A controller's listener returns the controllers. All other listeners
 * return the brokers.
 */
interface ClusterMembers {

    /** The kinds of nodes. */
    enum Kind {
        BROKER(1),
        CONTROLLER(2);

        private final byte code;

        Kind(int code) {
            this.code = (byte) code;
        }

        /** The value of {@code endpointType} in requests and responses. */
        byte code() {
            return code;
        }
    }

    Kind kind();

    /**
     * Returns a response with the cluster's id, the controller's id and the nodes of this kind.
     *
     * @param includesFenced whether fenced brokers are listed, too
     */
    DescribeClusterResponse describe(RequestContext context, boolean includesFenced);
}
