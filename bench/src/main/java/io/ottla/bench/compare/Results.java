package io.ottla.bench.compare;

import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The values that a {@link Comparison} has measured. It measures each case on several brokers, in several rounds.
 * Failed rounds are left out. Used by one thread.
 */
final class Results {
    private final Map<String, Map<Role, NavigableMap<Integer, Map<Measure, Double>>>> values = new LinkedHashMap<>();
    private final Set<String> notes = new LinkedHashSet<>();

    /**
     * Ottla compared with another broker. The last three values are ratios of Ottla to this rival.
     *
     * @param rival the other broker's median value
     * @param ottla Ottla's median value
     */
    record Ratios(double rival, double ottla, double median, double lowest, double highest) {}

    void add(String caseName, Role role, int round, Map<Measure, Double> measured) {
        values.computeIfAbsent(caseName, name -> new EnumMap<>(Role.class))
                .computeIfAbsent(role, any -> new TreeMap<>())
                .put(round, measured);
    }

    /** Adds a sentence on the conditions of the run, unless it is there. */
    void note(String sentence) {
        notes.add(sentence);
    }

    List<String> notes() {
        return List.copyOf(notes);
    }

    /** The value of the first round that has one. */
    double first(String caseName, Role role, Measure measure) {
        List<Double> all = all(caseName, role, measure);
        if (all.isEmpty()) {
            throw new IllegalStateException("case \"" + caseName + "\" must be measured before this one");
        }
        return all.getFirst();
    }

    List<Double> all(String caseName, Role role, Measure measure) {
        return List.copyOf(byRound(caseName, role, measure).values());
    }

    /** The values with the numbers of their rounds, in the order of the rounds. */
    NavigableMap<Integer, Double> byRound(String caseName, Role role, Measure measure) {
        NavigableMap<Integer, Double> found = new TreeMap<>();
        values.getOrDefault(caseName, Map.of())
                .getOrDefault(role, Collections.emptyNavigableMap())
                .forEach((round, measured) -> {
                    if (measured.containsKey(measure)) {
                        found.put(round, measured.get(measure));
                    }
                });
        return found;
    }

    /** Compares the values of Ottla and a rival; empty unless both have values of the same round. */
    Optional<Ratios> ratios(String caseName, Measure measure, Role rival) {
        NavigableMap<Integer, Double> other = byRound(caseName, rival, measure);
        NavigableMap<Integer, Double> ottla = byRound(caseName, Role.OTTLA, measure);
        List<Double> ratios = ottla.keySet().stream()
                .filter(other::containsKey)
                .map(round -> ottla.get(round) / other.get(round))
                .sorted()
                .toList();
        if (ratios.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Ratios(
                median(other.values()), median(ottla.values()), median(ratios), ratios.getFirst(), ratios.getLast()));
    }

    /** The median. For an even number of values, the mean of the two middle ones. */
    static double median(Collection<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        int middle = sorted.size() / 2;
        return sorted.size() % 2 == 1 ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
    }
}
