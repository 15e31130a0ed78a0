package io.ottla.broker.tier;

import java.io.IOException;

/** The cluster has claimed a store, and this broker looks at a place without an owner. */
final class MissingStoreException extends IOException {
    private static final long serialVersionUID = 1L;

    MissingStoreException() {
        super(
                "it is not the store that this cluster has claimed, since it lacks ottla/owner. Mount the folder, or correct"
                        + " the bucket's name and rsm.config.key.prefix. To begin a new store on all brokers, delete their setting "
                        + ClusterClaim.KEY);
    }
}
