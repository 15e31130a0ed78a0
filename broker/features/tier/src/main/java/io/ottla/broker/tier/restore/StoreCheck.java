package io.ottla.broker.tier.restore;

import java.io.IOException;

/** Ends a job if the cluster's store is gone, so that nothing is saved into a bare mount point. */
interface StoreCheck {
    void run() throws IOException;
}
