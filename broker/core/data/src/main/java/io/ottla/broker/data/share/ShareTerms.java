package io.ottla.broker.data.share;

import io.ottla.broker.data.share.flight.Demand;
import io.ottla.broker.net.dispatch.Access;

/**
 * What one fetch asks for.
 *
 * @param minBytes the fetch waits until its partitions have this much
 * @param maxBytes only the first batch of a response may be larger (KIP-74)
 */
public record ShareTerms(Demand demand, int minBytes, int maxBytes, int maxWaitMs, Access access) {}
