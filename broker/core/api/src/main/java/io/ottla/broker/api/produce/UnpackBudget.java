package io.ottla.broker.api.produce;

import io.ottla.wire.batch.Admission;
import io.ottla.wire.batch.Compression;
import java.util.Set;

/** What the check of one Produce request may still unpack or repack on its thread. For use by that thread. */
final class UnpackBudget {
    /** The bytes that an I/O loop unpacks or repacks itself. Its other connections wait up to a millisecond meanwhile. */
    static final int QUICK_BYTES = 256 * 1024;

    /** A tiny batch counts as this much, since a codec takes time to begin. */
    private static final int BATCH_BYTES_MIN = 1024;

    private final Set<Compression> loaded;
    private final boolean isQuick;
    private int bytesLeft;

    private UnpackBudget(Set<Compression> loaded, boolean isQuick) {
        this.loaded = loaded;
        this.isQuick = isQuick;
        this.bytesLeft = isQuick ? QUICK_BYTES : Integer.MAX_VALUE;
    }

    /** @param loaded the compressions whose libraries the node's slow threads have loaded */
    static UnpackBudget ofLoop(Set<Compression> loaded) {
        return new UnpackBudget(loaded, true);
    }

    /** A budget without a limit, which adds to {@code loaded}. */
    static UnpackBudget ofSlowThread(Set<Compression> loaded) {
        return new UnpackBudget(loaded, false);
    }

    boolean isQuick() {
        return isQuick;
    }

    int bytesLeft() {
        return bytesLeft;
    }

    /** Makes a compression ready for use. An I/O loop gets false instead, since loading native code takes too long. */
    boolean load(Compression compression) {
        if (compression == Compression.NONE || loaded.contains(compression)) {
            return true;
        }
        if (!isQuick) {
            // The check of the batch reports a missing library.
            boolean unused = compression.isAvailable();
            loaded.add(compression);
        }
        return !isQuick;
    }

    /** Counts a batch that came compressed or is stored so. A refusal does not tell its cost, and takes all that is left. */
    void spend(Admission admission, int sentBytes) {
        if (!isQuick) {
            return;
        }
        if (!(admission instanceof Admission.Admitted admitted)) {
            bytesLeft = 0;
        } else if (admitted.unpackedBytes() > 0 || admitted.repacked()) {
            int bytes = admitted.unpackedBytes() > 0 ? admitted.unpackedBytes() : sentBytes;
            bytesLeft = Math.max(0, bytesLeft - Math.max(BATCH_BYTES_MIN, bytes));
        }
    }
}
