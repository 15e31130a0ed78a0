package io.ottla.broker.monitoring.prometheus;

import java.io.IOException;
import java.io.Writer;

/** A part of the page of metrics that is too long to be held in memory, and is written as the reader takes it. */
@FunctionalInterface
public interface PageSection {
    PageSection EMPTY = (out, format) -> {};

    enum Format {
        PROMETHEUS,
        OPEN_METRICS
    }

    /** Writes whole metrics, without the line that ends a page. */
    void writeTo(Writer out, Format format) throws IOException;
}
