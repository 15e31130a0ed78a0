package io.ottla.storage.budget;

import java.util.concurrent.atomic.AtomicReference;

/** What the clients of one {@linkplain Sender#family family} hold of one kind of state. Any thread may call it. */
final class Holder {
    private static final int NAME_CHARS_MAX = 100;

    private final AtomicReference<Amounts> amounts = new AtomicReference<>(Amounts.NONE);
    private volatile String latestName = "";

    /**
     * @param spentBytes the part of {@code bytes} that was added past the budget's limit
     * @param leadId the client id that has added the most, if one has added more than all others together
     * @param leadBytes the least that this id holds: its own bytes, less those of the others
     */
    record Amounts(long bytes, long spentBytes, String leadId, long leadBytes) {
        static final Amounts NONE = new Amounts(0, 0, "", 0);

        /** The amounts that count against a client id. So {@code shop-2} is not blamed for a flood by {@code shop-1}. */
        Amounts against(String clientId) {
            long others = bytes - leadBytes;
            return clientId.equals(leadId) ? this : new Amounts(others, Math.min(spentBytes, others), "", 0);
        }

        private Amounts plus(String clientId, long more, boolean isPastLimit) {
            long lead = clientId.equals(leadId) ? leadBytes + more : leadBytes - more;
            return new Amounts(
                    bytes + more, isPastLimit ? spentBytes + more : 0, lead < 0 ? clientId : leadId, Math.abs(lead));
        }

        private Amounts minus(long less) {
            long left = bytes - less;
            return left <= 0
                    ? NONE
                    : new Amounts(
                            left, Math.max(0, spentBytes - less), leadId, (long) ((double) leadBytes / bytes * left));
        }
    }

    /** Remembers the name of the latest thing that the holder has added to, such as a group. */
    void noteName(String name) {
        latestName = name.substring(0, Math.min(name.length(), NAME_CHARS_MAX));
    }

    /** Empty for a kind of state whose things have no names. */
    String latestName() {
        return latestName;
    }

    Amounts amounts() {
        return amounts.get();
    }

    void add(String clientId, long bytes, boolean isPastLimit) {
        amounts.updateAndGet(before -> before.plus(clientId, bytes, isPastLimit));
    }

    void release(long bytes) {
        amounts.updateAndGet(before -> before.minus(bytes));
    }

    /** Drops the client id, since a {@link Stake} may keep this object for long. */
    void forget() {
        amounts.set(Amounts.NONE);
        latestName = "";
    }
}
