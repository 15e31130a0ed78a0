package io.ottla.broker.api.produce;

import io.ottla.broker.data.partition.AppendReply;
import io.ottla.broker.metrics.TopicTraffic;
import io.ottla.wire.batch.Admission;
import io.ottla.wire.batch.RecordBatch;
import java.util.List;

/**
 * Counts the acknowledged records and bytes of one Produce request, for the metrics of its topics. The constructor
 * reads the sizes, because the request's memory may be released before {@link #count} is called.
 */
final class RequestTraffic {
    private final TopicTraffic traffic;
    private final List<IncomingBatch> batches;
    private final int[] records;
    private final int[] bytes;

    RequestTraffic(TopicTraffic traffic, List<IncomingBatch> batches) {
        this.traffic = traffic;
        this.batches = batches;
        this.records = new int[batches.size()];
        this.bytes = new int[batches.size()];
        for (int i = 0; i < records.length; i++) {
            if (batches.get(i).admission() instanceof Admission.Admitted admitted) {
                RecordBatch batch = admitted.batch();
                records[i] = batch.recordCount();
                bytes[i] = batch.sizeInBytes();
            }
        }
    }

    /** @param replies one for each batch */
    void count(List<AppendReply> replies) {
        for (int i = 0; i < records.length; i++) {
            if (replies.get(i) instanceof AppendReply.Acknowledged) {
                traffic.written(batches.get(i).partition().topic(), records[i], bytes[i]);
            }
        }
    }
}
