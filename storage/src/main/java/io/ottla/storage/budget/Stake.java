package io.ottla.storage.budget;

/**
 * Knows which clients have added to one thing, such as a group or the producers of a partition. When the thing
 * shrinks, their holdings shrink with it. So a client that only comes and goes holds nothing. Used by the thread of its
 * {@link Account}.
 */
public final class Stake {
    /** Beyond this number, the smallest claim is given up. */
    private static final int CLAIMS_MAX = 32;

    private long sizeBytes;
    /** Growth without a sender, such as the partitions of an open transaction. It is the first to go. */
    private long looseBytes;

    /** A linked list, since most things have one claim, and a node may have very many things. */
    private Claim first;

    private static final class Claim {
        private final Holder holder;
        private long bytes;
        private Claim next;

        private Claim(Holder holder, Claim next) {
            this.holder = holder;
            this.next = next;
        }

        private void release(long less) {
            bytes -= less;
            holder.release(less);
        }
    }

    /** @param sizeBytes what the thing takes already, with no known holder */
    public Stake(long sizeBytes) {
        this.sizeBytes = sizeBytes;
    }

    /** Notes that the account's present sender has added to the thing. */
    public void add(Account account, long bytes) {
        Holder holder = account.charge(bytes);
        if (holder == null) {
            resize(sizeBytes + bytes);
        } else {
            claimOf(holder).bytes += bytes;
            sizeBytes += bytes;
        }
    }

    /** Notes the thing's new size. Growth is charged to {@code holder}, who gets no share of a reserve by that. */
    public void resize(Account account, long nowBytes, Sender.Source holder) {
        if (nowBytes <= sizeBytes) {
            resize(nowBytes);
            return;
        }
        account.chargeTo(holder);
        add(account, nowBytes - sizeBytes);
        account.endCharging();
    }

    /** Notes that the account's present sender has removed something. That comes from its own claim, as far as it goes. */
    public void remove(Account account, long bytes) {
        long nowBytes = sizeBytes - bytes;
        Claim own = find(account.holder());
        if (own != null) {
            long less = Math.min(bytes, own.bytes);
            own.release(less);
            sizeBytes -= less;
        }
        resize(nowBytes);
    }

    /** Notes the thing's size after a change that no client is charged for. A thing that ends sets 0. */
    public void resize(long nowBytes) {
        long looseNow = Math.max(0, looseBytes + nowBytes - sizeBytes);
        long firmBefore = sizeBytes - looseBytes;
        long firmNow = nowBytes - looseNow;
        for (Claim claim = first; claim != null && firmNow < firmBefore; claim = claim.next) {
            claim.release(claim.bytes - Math.round((double) claim.bytes / firmBefore * firmNow));
        }
        sizeBytes = nowBytes;
        looseBytes = looseNow;
    }

    private Claim find(Holder holder) {
        Claim claim = first;
        while (claim != null && claim.holder != holder) {
            claim = claim.next;
        }
        return claim;
    }

    private Claim claimOf(Holder holder) {
        Claim known = find(holder);
        if (known == null) {
            makeRoom();
            first = new Claim(holder, first);
        }
        return known == null ? first : known;
    }

    /** Drops the empty claims, and the smallest of too many. */
    private void makeRoom() {
        int count = 0;
        Claim smallest = first;
        for (Claim claim = first; claim != null; claim = claim.next) {
            smallest = claim.bytes < smallest.bytes ? claim : smallest;
            count++;
        }
        if (count == CLAIMS_MAX) {
            smallest.release(smallest.bytes);
        }
        Claim rest = first;
        first = null;
        while (rest != null) {
            Claim claim = rest;
            rest = claim.next;
            if (claim.bytes > 0) {
                claim.next = first;
                first = claim;
            }
        }
    }
}
