package io.ottla.broker.bin.undelete;

import io.ottla.broker.bin.field.BinField;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.text.Words;
import java.io.IOException;
import java.util.Optional;

/** Waits until the replicas that have moved off a broker are gone from its disks. They never go to its bin. */
public record Erasure(BrokerCalls brokers, ClientClock clock, int brokerId) {
    /** One large log may take this long. */
    private static final long PATIENCE_MS = 10 * 60_000;

    /** Returns a note if the broker's bin has other records. A broker without a bin is not awaited. */
    public Optional<String> await() throws IOException, InterruptedException {
        BinField field = new BinField(brokers, brokerId);
        Patience patience = new Patience(clock, PATIENCE_MS);
        for (int before = Integer.MAX_VALUE, left;
                (left = field.finishDeletions().orElse(0)) > 0;
                before = left) {
            if (left < before) {
                patience.noteProgress();
            } else if (patience.isOver()) {
                throw new IOException("it has yet to delete " + Words.some(left, "log"));
            }
            patience.pause();
        }
        return field.list()
                .filter(bin -> !bin.holdings().isEmpty())
                .map(
                        _ -> "The bin of broker " + brokerId
                                + " still has records of deleted topics. To erase them, see 'ottla bin list' and 'ottla bin purge'.");
    }
}
