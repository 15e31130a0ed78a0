package io.ottla.broker.data.fetchsession;

import io.ottla.storage.budget.CacheShare;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.budget.StateKind;

/**
 * The heap for the fetch sessions of a broker. Followers have a share of their own. A part of it is assured, since a
 * broker whose partitions have spent the budget needs these sessions most.
 */
public record SessionRoom(CacheShare ofConsumers, CacheShare ofFollowers) {
    public static SessionRoom in(StateBudget budget) {
        return new SessionRoom(
                new CacheShare(budget, StateKind.SESSIONS, 0, 25, "Some consumers fetch without a session"),
                new CacheShare(budget, StateKind.SESSIONS, 10, 25, "Some followers fetch without a session"));
    }

    CacheShare of(FetchSession session) {
        return session.privileged() ? ofFollowers : ofConsumers;
    }
}
