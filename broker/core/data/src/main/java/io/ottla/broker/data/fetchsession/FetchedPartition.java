package io.ottla.broker.data.fetchsession;

/** The result of reading one partition. A fetch session uses it to find out if there is news for the client. */
public interface FetchedPartition {
    FetchTarget target();

    int recordsSizeInBytes();

    long highWatermark();

    long logStartOffset();

    boolean failed();

    /** True if the client is told where its log diverges, or which replica it should read from. */
    boolean redirects();

    /** True if the read has found that the client has all records. Any later news begins with a change of the partition. */
    boolean atEnd();
}
