package io.ottla.broker.tier.read;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Divides the limit of one kind of {@link Cache} equally among the shards that use it now. Any thread may use it. */
final class CacheParts {
    private final Set<Part> inUse = ConcurrentHashMap.newKeySet();

    /** What one shard holds. Only that shard changes it. */
    final class Part {
        private volatile Held held = new Held(0, 0);

        long bytes() {
            return held.bytes();
        }

        void add(int values, long bytes) {
            held = new Held(held.values() + values, held.bytes() + bytes);
        }

        void setInUse(boolean isInUse) {
            if (isInUse) {
                inUse.add(this);
            } else {
                inUse.remove(this);
            }
        }

        /** The number of parts, with this one. */
        int count() {
            return inUse.size() + (inUse.contains(this) ? 0 : 1);
        }

        /** True if so many more bytes pass the limit, and a shard has yet to shrink to its part. Each keeps one value. */
        boolean mustWait(long moreBytes, long bytesMax) {
            long partBytes = bytesMax / count();
            return inUse.stream().mapToLong(Part::bytes).sum() + moreBytes > bytesMax
                    && inUse.stream()
                            .map(part -> part.held)
                            .anyMatch(other -> other.values() > 1 && other.bytes() > partBytes);
        }
    }

    private record Held(int values, long bytes) {}

    Part open() {
        return new Part();
    }
}
