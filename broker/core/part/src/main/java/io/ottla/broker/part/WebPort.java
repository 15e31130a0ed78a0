package io.ottla.broker.part;

import io.ottla.broker.config.Endpoint;

/**
 * An HTTP port that serves.
 *
 * @param key the setting that has opened the port, such as {@code ottla.metrics.listener}
 * @param address the address to show to users
 */
public record WebPort(String key, Endpoint address, boolean hasTls) {
    public String url() {
        return (hasTls ? "https://" : "http://") + address;
    }
}
