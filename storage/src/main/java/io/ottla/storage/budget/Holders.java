package io.ottla.storage.budget;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The largest holders of one kind of state, by {@link Sender#family}. Any thread may call it. The table is in memory
 * only, so stored state has no holder.
 */
final class Holders {
    /** Beyond this number, the smallest holder is forgotten. */
    static final int HOLDERS_MAX = 1_024;

    /** The further clients of an address are one holder, so a client gains little by inventing ids. */
    static final int OF_ORIGIN_MAX = 128;

    private static final Comparator<Map.Entry<Sender, Holder.Amounts>> BY_SIZE = Comparator.comparingLong(
                    (Map.Entry<Sender, Holder.Amounts> each) -> each.getValue().bytes())
            .thenComparing(each -> each.getKey().origin())
            .thenComparing(each -> each.getKey().clientId());

    private final StateKind kind;
    private final Map<Sender, Holder> byFamily = new ConcurrentHashMap<>();

    Holders(StateKind kind) {
        this.kind = kind;
    }

    /** Finds or adds the holder of a sender. */
    Holder holderOf(Sender sender) {
        Sender key = keyOf(sender);
        if (byFamily.size() >= HOLDERS_MAX && !byFamily.containsKey(key)) {
            amounts()
                    .min(BY_SIZE)
                    .map(smallest -> byFamily.remove(smallest.getKey()))
                    .ifPresent(Holder::forget);
        }
        return byFamily.computeIfAbsent(key, any -> new Holder());
    }

    Holder.Amounts amountsOf(Sender sender) {
        Holder holder = byFamily.get(keyOf(sender));
        return holder == null ? Holder.Amounts.NONE : holder.amounts().against(sender.clientId());
    }

    /** What all holders have together. */
    long bytes() {
        return byFamily.values().stream()
                .mapToLong(each -> each.amounts().bytes())
                .sum();
    }

    /** What all clients of a user or an address have added past the budget's limit. */
    long spentBytesOf(String origin) {
        return ofOrigin(origin).mapToLong(Holder.Amounts::spentBytes).sum();
    }

    private Sender keyOf(Sender sender) {
        Sender family = sender.family();
        return byFamily.containsKey(family) || ofOrigin(sender.origin()).count() < OF_ORIGIN_MAX
                ? family
                : new Sender(sender.origin(), Sender.ANY);
    }

    private Stream<Holder.Amounts> ofOrigin(String origin) {
        return byFamily.entrySet().stream()
                .filter(each -> each.getKey().origin().equals(origin))
                .map(each -> each.getValue().amounts())
                .filter(amounts -> amounts.bytes() > 0);
    }

    private Stream<Map.Entry<Sender, Holder.Amounts>> amounts() {
        return byFamily.entrySet().stream()
                .map(each -> Map.entry(each.getKey(), each.getValue().amounts()));
    }

    /** The largest family, or an address whose clients together hold over twice as much. */
    Optional<Holding> largest() {
        Map<String, Long> byOrigin = new TreeMap<>();
        amounts()
                .forEach(each ->
                        byOrigin.merge(each.getKey().origin(), each.getValue().bytes(), Long::sum));
        return amounts()
                .max(BY_SIZE)
                .map(family -> byOrigin.entrySet().stream()
                        .max(Map.Entry.comparingByValue())
                        .filter(origin ->
                                origin.getValue() > 2 * family.getValue().bytes())
                        .map(origin -> holding(new Sender(origin.getKey(), Sender.ANY), origin.getValue()))
                        .orElseGet(() -> holding(family.getKey(), family.getValue())));
    }

    /** The name of a thing that the largest family has added to. Empty if the things of this kind have no names. */
    Optional<String> exampleOfLargest() {
        return amounts()
                .max(BY_SIZE)
                .map(family -> byFamily.get(family.getKey()))
                .map(Holder::latestName)
                .filter(name -> !name.isEmpty());
    }

    private Holding holding(Sender family, Holder.Amounts amounts) {
        boolean isOneClient = amounts.leadBytes() >= amounts.bytes() / 10 * 9;
        return holding(isOneClient ? new Sender(family.origin(), amounts.leadId()) : family, amounts.bytes());
    }

    private Holding holding(Sender sender, long bytes) {
        return new Holding(kind, sender.toString(), bytes);
    }
}
