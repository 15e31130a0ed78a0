package io.ottla.storage.budget;

import java.util.HashMap;
import java.util.Map;

/** The {@link Stake}s in the named things of one {@link Account}, such as a coordinator's groups. */
public final class Stakes {
    private final Account account;
    /** By the hash of the name, which may have 32 KB. A collision only blurs the holdings of two things. */
    private final Map<Integer, Stake> byHash = new HashMap<>();

    public Stakes(Account account) {
        this.account = account;
    }

    /**
     * Notes a thing's size after a change.
     *
     * @param addedBytes the part of the change that the account's present sender is charged for
     */
    public void resize(String name, long nowBytes, long addedBytes) {
        long added = account.hasSender() ? Math.clamp(addedBytes, 0, nowBytes) : 0;
        Stake stake = added > 0
                ? byHash.computeIfAbsent(name.hashCode(), any -> new Stake(nowBytes - added))
                : byHash.get(name.hashCode());
        if (stake == null) {
            return;
        }
        stake.resize(nowBytes - added);
        if (added > 0) {
            stake.add(account, added);
            account.holder().noteName(name);
        } else if (nowBytes == 0) {
            byHash.remove(name.hashCode());
        }
    }

    /** Notes that the account's owner has ended. */
    public void clear() {
        byHash.values().forEach(stake -> stake.resize(0));
        byHash.clear();
    }
}
