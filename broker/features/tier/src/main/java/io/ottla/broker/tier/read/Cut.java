package io.ottla.broker.tier.read;

import io.ottla.storage.remote.RemoteSegment;

/**
 * A position in a segment from which batches can be read.
 *
 * @param offset no record from this offset on lies before the position
 * @param isSure true if the batch before is known to end at this position and offset
 */
record Cut(long offset, int position, boolean isSure) {
    static Cut startOf(RemoteSegment segment) {
        return new Cut(segment.baseOffset(), 0, true);
    }
}
