package io.ottla.broker.rest.form;

import io.ottla.broker.rest.send.Outgoing;
import io.ottla.broker.rest.send.Receipt;
import java.util.List;

/** The topic of a request, for a user who may write to it. The first call that needs the topic finds or creates it. */
public interface Target {
    String clusterId();

    String topicName();

    /** The timestamp of records that have none. */
    long nowMs();

    Encoding encoding();

    int partitionCount() throws InterruptedException;

    /** Returns a receipt for each record, in their order. */
    List<Receipt> store(List<Outgoing> records) throws InterruptedException;
}
