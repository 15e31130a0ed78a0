package io.ottla.broker.net.share;

import io.ottla.storage.budget.Sender;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.ToLongFunction;

/**
 * Orders the claims that wait. The origin that holds least comes first, and then its sender that holds least. Equals
 * take turns, and each sender's claims keep their order. Used by one thread at a time.
 */
final class WaitingClaims {
    private final SequencedMap<String, SequencedMap<Sender, SequencedSet<Claim>>> byOrigin = new LinkedHashMap<>();

    void add(Claim claim) {
        byOrigin.computeIfAbsent(claim.sender().origin(), any -> new LinkedHashMap<>())
                .computeIfAbsent(claim.sender(), any -> new LinkedHashSet<>())
                .add(claim);
    }

    /** Removes a claim, and moves its sender and its origin behind the others. */
    void remove(Claim claim) {
        var senders = byOrigin.remove(claim.sender().origin());
        var claims = senders.remove(claim.sender());
        claims.remove(claim);
        if (!claims.isEmpty()) {
            senders.put(claim.sender(), claims);
        }
        if (!senders.isEmpty()) {
            byOrigin.put(claim.sender().origin(), senders);
        }
    }

    /** Moves a sender and its origin behind the others, since it has just had its turn. */
    void moveBack(Sender sender) {
        var senders = byOrigin.get(sender.origin());
        if (senders != null) {
            byOrigin.putLast(sender.origin(), senders);
            if (senders.containsKey(sender)) {
                senders.putLast(sender, senders.get(sender));
            }
        }
    }

    boolean isEmpty() {
        return byOrigin.isEmpty();
    }

    /** The claim whose turn it is. At least one claim must wait. */
    Claim next(ToLongFunction<String> heldByOrigin, ToLongFunction<Sender> heldBySender) {
        return ofLeast(ofLeast(byOrigin, heldByOrigin), heldBySender).getFirst();
    }

    /** The earliest claim of each sender. */
    List<Claim> firstOfEach() {
        List<Claim> first = new ArrayList<>();
        byOrigin.values().forEach(senders -> senders.values().forEach(claims -> first.add(claims.getFirst())));
        return first;
    }

    /** Few hold anything at a time, so the search usually ends after a few steps. */
    private static <H, V> V ofLeast(SequencedMap<H, V> waiting, ToLongFunction<H> held) {
        V found = null;
        long least = Long.MAX_VALUE;
        for (var entry : waiting.entrySet()) {
            long amount = held.applyAsLong(entry.getKey());
            if (amount < least) {
                least = amount;
                found = entry.getValue();
            }
            if (least <= 0) {
                break;
            }
        }
        return found;
    }
}
