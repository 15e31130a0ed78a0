package io.ottla.demo.surge;

import io.ottla.demo.plot.Check;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compares the prices that the application has published with prices that are counted here, without any broker. */
public final class PriceList {
    private record AreaMinute(String area, long minuteMs) {}

    private final Map<AreaMinute, Demand> sent = new HashMap<>();
    private final Map<AreaMinute, Price> published = new HashMap<>();
    private int updates;
    private int updatesOutOfSequence;

    public void addSent(Fleet.Report report) {
        long minuteMs = report.timeMs() - report.timeMs() % Fleet.MINUTE_MS;
        var key = new AreaMinute(report.position().area(), minuteMs);
        sent.put(key, sent.getOrDefault(key, Demand.NONE).plus(report.position()));
    }

    /** Takes a record from the topic of prices. Each update of a price must count exactly one more position. */
    void addPublished(String area, Price price) {
        Price former = published.put(new AreaMinute(area, price.minuteMs()), price);
        int formerPositions = former == null ? 0 : former.demand().positions();
        updates++;
        if (price.demand().positions() != formerPositions + 1) {
            updatesOutOfSequence++;
        }
    }

    /** Tells if the published prices count at least as many positions as the drivers have sent. */
    public boolean hasCaughtUp() {
        return countedPositions() >= sentPositions();
    }

    /** The newest published factor; empty if no driver was in the area in that minute. */
    public Optional<String> surge(String area, long minuteMs) {
        return Optional.ofNullable(published.get(new AreaMinute(area, minuteMs)))
                .map(Price::surge);
    }

    public List<Check> judge() {
        long rightPrices = sent.keySet().stream()
                .filter(key -> Price.of(key.minuteMs(), sent.get(key)).equals(published.get(key)))
                .count();
        return List.of(
                new Check(
                        "each position was counted once",
                        countedPositions() == sentPositions(),
                        sentPositions() + " sent, " + countedPositions() + " counted"),
                new Check(
                        "each area and minute has the right price",
                        rightPrices == sent.size() && published.size() == sent.size(),
                        rightPrices + " of " + sent.size()),
                new Check(
                        "no update of a price was repeated or skipped",
                        updatesOutOfSequence == 0,
                        (updates - updatesOutOfSequence) + " of " + updates + " in sequence"));
    }

    private int sentPositions() {
        return sent.values().stream().mapToInt(Demand::positions).sum();
    }

    private int countedPositions() {
        return published.values().stream()
                .mapToInt(price -> price.demand().positions())
                .sum();
    }
}
