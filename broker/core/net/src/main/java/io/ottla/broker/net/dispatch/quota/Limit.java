package io.ottla.broker.net.dispatch.quota;

/**
 * How much {@code holder} may use in a second. The {@link QuotaLedger.Kind} of the use determines the unit, such as
 * bytes for Produce requests.
 */
record Limit(Holder holder, double perSecond) {
    /** False for the stand-in of {@link Limits#measured}. */
    boolean isEnforced() {
        return perSecond != Double.POSITIVE_INFINITY;
    }
}
