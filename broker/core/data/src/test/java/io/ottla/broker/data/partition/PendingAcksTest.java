package io.ottla.broker.data.partition;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the list of appends that wait for their acknowledgement. */
class PendingAcksTest {
    private static final AppendReply REPLY = new AppendReply.Acknowledged(0, AppendReply.NONE, 0);

    private final PendingAcks acks = new PendingAcks();

    @Test
    void appendsAreAcknowledgedInTheOrderOfOffsets() {
        List<Integer> acknowledged = new ArrayList<>();
        acks.add(1, REPLY, reply -> acknowledged.add(1));
        acks.add(2, REPLY, reply -> acknowledged.add(2));
        acks.add(3, REPLY, reply -> acknowledged.add(3));

        acks.reached(2);
        assertThat(acknowledged).containsExactly(1, 2);
        acks.reached(3);
        assertThat(acknowledged).containsExactly(1, 2, 3);
        assertThat(acks.isEmpty()).isTrue();
    }

    /**
     * The list must not refer to an acknowledged request. If the lists of 10,000 idle partitions keep one request each,
     * garbage collection takes a third of the CPU time.
     */
    @Test
    void anAcknowledgedRequestCanBeGarbageCollected() {
        WeakReference<Object> request = addRequest(1);
        acks.reached(1);
        assertThat(isGone(request)).isTrue();
    }

    private WeakReference<Object> addRequest(long requiredOffset) {
        Object request = new Object();
        acks.add(requiredOffset, REPLY, reply -> assertThat(request).isNotNull());
        return new WeakReference<>(request);
    }

    private static boolean isGone(WeakReference<Object> reference) {
        for (int attempt = 0; attempt < 10 && reference.get() != null; attempt++) {
            System.gc();
        }
        return reference.get() == null;
    }
}
