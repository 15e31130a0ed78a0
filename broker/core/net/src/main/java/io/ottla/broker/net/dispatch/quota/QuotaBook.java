package io.ottla.broker.net.dispatch.quota;

import io.ottla.controller.image.ClientQuotaKey;
import io.ottla.controller.image.ClientQuotasImage;

/** The client quotas in one version of the cluster's metadata. Immutable. */
record QuotaBook(Limits produced, Limits fetched, Limits requestTime) {
    static final QuotaBook EMPTY = of(ClientQuotasImage.EMPTY);

    static QuotaBook of(ClientQuotasImage image) {
        return new QuotaBook(
                Limits.of(image, ClientQuotaKey.PRODUCER_BYTE_RATE),
                Limits.of(image, ClientQuotaKey.CONSUMER_BYTE_RATE),
                Limits.of(image, ClientQuotaKey.REQUEST_PERCENTAGE));
    }
}
