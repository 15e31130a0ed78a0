package io.ottla.controller.decide;

import io.ottla.controller.decide.election.BrokenLinks;
import io.ottla.controller.decide.election.ReportedLogs;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Broker sessions for tests of the controller's decisions. They expire only when the test calls {@link #expire}. */
public final class FakeSessions implements SessionView {
    private final YoungTopics youngTopics = new YoungTopics();
    private final Map<Integer, Long> registeredAt = new TreeMap<>();
    private final Map<Integer, Long> shutdownOffsets = new TreeMap<>();
    private final Map<Integer, Long> metadataOffsets = new TreeMap<>();
    private final Map<Integer, Long> validEpochs = new TreeMap<>();
    private final Map<Integer, List<Uuid>> failedDirs = new TreeMap<>();
    private ReportedLogs logs = new ReportedLogs();
    private final BrokenLinks links = new BrokenLinks(9_000);
    private final Set<Integer> inherited = new TreeSet<>();
    private final Set<Integer> fetchers = new TreeSet<>();
    /** The time of the next decision. Tests may change it. */
    public long nowMs = 1_000_000;

    void apply(SessionChange change, long endOffset) {
        switch (change) {
            case SessionChange.Registered registered -> {
                registeredAt.put(registered.brokerId(), registered.registeredAt());
                shutdownOffsets.remove(registered.brokerId());
                failedDirs.remove(registered.brokerId());
                inherited.remove(registered.brokerId());
            }
            case SessionChange.Heard heard -> {
                validEpochs.put(heard.brokerId(), heard.brokerEpoch());
                inherited.remove(heard.brokerId());
                failedDirs.put(heard.brokerId(), heard.failedDirs());
                if (heard.fenced()) {
                    metadataOffsets.remove(heard.brokerId());
                } else {
                    metadataOffsets.put(heard.brokerId(), heard.metadataOffset());
                }
            }
            case SessionChange.HandedOver _ -> {}
            case SessionChange.ShuttingDown shuttingDown -> {
                shutdownOffsets.putIfAbsent(shuttingDown.brokerId(), endOffset);
                metadataOffsets.remove(shuttingDown.brokerId());
            }
            case SessionChange.LackingBrokers lacking -> youngTopics.add(lacking.topicIds(), nowMs);
            case SessionChange.Fenced fenced -> {
                shutdownOffsets.remove(fenced.brokerId());
                metadataOffsets.remove(fenced.brokerId());
            }
            case SessionChange.Doubted doubted -> expire(doubted.brokerId());
            case SessionChange.Reported reported -> logs.add(reported.reports(), reported.brokerEpoch(), nowMs);
            case SessionChange.Missed missed -> links.report(missed.brokerId(), missed.unreached(), nowMs);
            case SessionChange.Removed removed -> registeredAt.remove(removed.brokerId());
        }
    }

    /** Forgets the failed folders and the reported logs, as a change of controller does. */
    public void changeController() {
        failedDirs.clear();
        logs = new ReportedLogs();
        inherited.addAll(registeredAt.keySet());
    }

    public void expire(int brokerId) {
        validEpochs.remove(brokerId);
    }

    @Override
    public boolean isValid(int brokerId, long brokerEpoch, long atMs) {
        return Long.valueOf(brokerEpoch).equals(validEpochs.get(brokerId));
    }

    @Override
    public boolean isOverdue(int brokerId) {
        return !validEpochs.containsKey(brokerId);
    }

    public void noteFetchOf(int nodeId) {
        fetchers.add(nodeId);
    }

    @Override
    public boolean isUnheard(int brokerId) {
        return inherited.contains(brokerId);
    }

    @Override
    public boolean hasJustRegistered(int brokerId, long atMs) {
        return false;
    }

    @Override
    public boolean mayHaveEndedUnseen(int brokerId) {
        return isUnheard(brokerId);
    }

    @Override
    public boolean wasReplacedEarly(int brokerId, Uuid incarnationId, long atMs) {
        return false;
    }

    @Override
    public boolean hasFetchedMetadata(int nodeId) {
        return fetchers.contains(nodeId);
    }

    @Override
    public long activeSinceMs(int brokerId) {
        return nowMs;
    }

    @Override
    public OptionalLong registeredAt(int brokerId) {
        return optional(registeredAt.get(brokerId));
    }

    @Override
    public OptionalLong shutdownOffset(int brokerId) {
        return optional(shutdownOffsets.get(brokerId));
    }

    @Override
    public long lowestActiveOffset() {
        return metadataOffsets.values().stream()
                .mapToLong(offset -> offset)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    @Override
    public boolean knowsFailures(int brokerId) {
        return !inherited.contains(brokerId);
    }

    @Override
    public boolean hasFailed(int brokerId, Uuid directory) {
        return failedDirs.getOrDefault(brokerId, List.of()).contains(directory);
    }

    @Override
    public ReportedLogs logs() {
        return logs;
    }

    @Override
    public BrokenLinks links() {
        return links;
    }

    @Override
    public YoungTopics youngTopics() {
        return youngTopics;
    }

    private static OptionalLong optional(Long offset) {
        return offset == null ? OptionalLong.empty() : OptionalLong.of(offset);
    }
}
