package io.ottla.broker.bin.undelete;

import io.ottla.broker.bin.field.Copy;
import io.ottla.broker.bin.field.Inspection;
import io.ottla.broker.bin.field.Kind;
import io.ottla.broker.bin.field.Offsets;
import io.ottla.broker.bin.field.TopicFacts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The copy from which one partition comes back.
 *
 * @param replicas the broker with that copy first
 */
record Choice(int partition, List<Integer> replicas, Offsets offsets, Flaw flaw) {

    /** The reason why records may be missing. */
    enum Flaw {
        NONE,
        NO_COPY,
        BEHIND,
        DAMAGED
    }

    private record Offer(int brokerId, Copy copy) {
        boolean wasInSync() {
            return copy.partition().inSync().contains(brokerId);
        }
    }

    /**
     * Chooses for each partition.
     *
     * @param running the brokers that may lead an empty partition, or take the place of a replica that has left the cluster
     * @param down the other brokers of the cluster
     */
    static List<Choice> allOf(
            Kind kind,
            TopicFacts topic,
            SortedMap<Integer, Inspection> bins,
            List<Integer> running,
            Set<Integer> down) {
        Map<Integer, List<Offer>> offers = new HashMap<>();
        bins.forEach((id, bin) -> bin.copies()
                .forEach(copy -> offers.computeIfAbsent(copy.partition().index(), _ -> new ArrayList<>())
                        .add(new Offer(id, copy))));
        // A partition has more replicas while it moves.
        int replicas = offers.values().stream()
                .mapToInt(all -> all.getFirst().copy().partition().replicas().size())
                .reduce(running.size() + down.size(), Math::min);
        List<Choice> choices = new ArrayList<>();
        for (int index = 0; index < topic.partitions(); index++) {
            List<Offer> ranked = offers.getOrDefault(index, List.of()).stream()
                    .sorted(bestFirst(kind, topic))
                    .toList();
            List<Integer> others = new ArrayList<>(running);
            Collections.rotate(others, -index);
            List<Integer> brokers = Stream.of(
                            ranked.stream().limit(1).map(Offer::brokerId),
                            ranked.stream().limit(1).flatMap(offer -> offer.copy().partition().replicas().stream()),
                            others.stream(),
                            down.stream())
                    .flatMap(Function.identity())
                    .filter(id -> running.contains(id) || down.contains(id))
                    .distinct()
                    .limit(replicas)
                    .toList();
            choices.add(
                    ranked.isEmpty()
                            ? new Choice(index, brokers, Offsets.NONE, kind == Kind.TOPIC ? Flaw.NO_COPY : Flaw.NONE)
                            : new Choice(
                                    index, brokers, offsetsOf(kind, topic, ranked), flawOf(kind, ranked.getFirst())));
        }
        return choices;
    }

    /**
     * Of equal copies, the former preferred leader's comes first. A copy with an earlier start has missed a deletion, and would
     * serve those records until the undelete moves its start.
     */
    private static Comparator<Offer> bestFirst(Kind kind, TopicFacts topic) {
        Comparator<Offer> worstFirst = switch (kind) {
            case TOPIC ->
                Comparator.comparing((Offer offer) ->
                                offer.wasInSync() && !offer.copy().isDamaged())
                        .thenComparingInt(offer -> offer.copy().lastEpoch())
                        .thenComparingLong(offer -> offer.copy().offsets().end())
                        .thenComparing(offer -> !offer.copy().isDamaged())
                        .thenComparingLong(offer ->
                                topic.isTiered() ? 0 : offer.copy().offsets().first());
            case OLD_RECORDS ->
                Comparator.comparingLong(offer -> offer.copy().offsets().count());
        };
        return worstFirst
                .reversed()
                .thenComparingInt(offer -> offer.copy().partition().replicas().indexOf(offer.brokerId()));
    }

    /** The best copy may not have heard of a deletion that another has made. Replicas of a tiered log begin anywhere. */
    private static Offsets offsetsOf(Kind kind, TopicFacts topic, List<Offer> ranked) {
        Offsets best = ranked.getFirst().copy().offsets();
        if (kind == Kind.OLD_RECORDS || topic.isTiered()) {
            return best;
        }
        long first = ranked.stream()
                .filter(offer -> offer.wasInSync() && !offer.copy().isDamaged())
                .mapToLong(offer -> offer.copy().offsets().first())
                .reduce(best.first(), Math::max);
        return new Offsets(Math.min(first, best.end()), best.end());
    }

    private static Flaw flawOf(Kind kind, Offer best) {
        if (best.copy().isDamaged()) {
            return Flaw.DAMAGED;
        }
        return kind == Kind.TOPIC && !best.wasInSync() ? Flaw.BEHIND : Flaw.NONE;
    }
}
