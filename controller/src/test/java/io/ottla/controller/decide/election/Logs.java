package io.ottla.controller.decide.election;

import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.log.LogTrust;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Reads logs from a short notation. Each digit is a record, and names its leader epoch. An underscore is a record that
 * retention has deleted, and a slash stands at the high watermark. Suffixes: {@code ?} unsure, {@code !} short, {@code *}
 * damaged.
 */
public final class Logs {
    private Logs() {}

    /** The logs of the replicas 1, 2 and so on, apart by spaces. A word such as "down" stands for no log. */
    static List<LogSummary> all(String text) {
        List<String> logs = List.of(text.split(" +"));
        return IntStream.range(0, logs.size())
                .filter(index -> !Character.isLetter(logs.get(index).charAt(0)))
                .mapToObj(index -> of(index + 1, logs.get(index)))
                .toList();
    }

    public static LogSummary of(int replica, String text) {
        String records = text.replaceAll("[^0-9_]", "");
        List<EpochEntry> epochs = records.chars()
                .filter(Character::isDigit)
                .distinct()
                .mapToObj(digit -> new EpochEntry(digit - '0', records.indexOf(digit)))
                .toList();
        LogTrust atBest = text.contains("?") ? LogTrust.UNSURE : LogTrust.SURE;
        LogTrust trust = text.contains("!") ? LogTrust.SHORT : atBest;
        return new LogSummary(
                replica, trust, text.contains("*"), records.length(), Math.max(0, text.indexOf('/')), epochs);
    }
}
