package io.ottla.broker.tier;

import io.ottla.controller.configdef.BrokerConfigs;

/** The kinds of work on the store. Each has its own threads, so that none waits behind another. */
public enum Lane {
    /** Listings and small objects. */
    LIST("remote.log.reader.threads"),
    READ("remote.log.reader.threads"),
    FOLLOW("remote.log.manager.follower.thread.pool.size"),
    COPY("remote.log.manager.copier.thread.pool.size"),
    EXPIRE("remote.log.manager.expiration.thread.pool.size");

    private final String sizeKey;

    Lane(String sizeKey) {
        this.sizeKey = sizeKey;
    }

    int threads(BrokerConfigs configs) {
        return Math.max(1, (Integer) configs.get(sizeKey));
    }
}
