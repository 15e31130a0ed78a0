package io.ottla.broker.api.discovery;

import io.ottla.broker.dispatch.Access;
import io.ottla.wire.io.RawTaggedField;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A question in a tagged field of DescribeCluster. It is answered only for a client that may describe the cluster. */
public interface OwnQuestion {
    boolean isIn(List<RawTaggedField> ofRequest);

    /** Returns the tagged fields of the answer. Called outside the I/O loops, and asks for rights only before it returns. */
    CompletableFuture<List<RawTaggedField>> answer(List<RawTaggedField> ofRequest, Access access);
}
