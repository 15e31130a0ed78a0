package io.ottla.broker.monitoring.scrape;

import io.ottla.broker.data.logs.LogDirReport;
import io.ottla.broker.data.logs.LogDirReports;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Sample;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.dirs.LogDir;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * Reads the space of the data folders, and the traffic and size of topics, when Prometheus asks for the metrics. Sizes
 * come from the same reports as the answers to DescribeLogDirs. Only the leader counts the size of a partition. So a
 * sum over all brokers counts no partition twice. Called by a {@link BackgroundReading}, on one thread at a time.
 */
final class FolderValues implements BackgroundReading.Work {
    private final LogDirReports reports;
    private final ClusterViews views;
    private final Partitions partitions;
    private final TopicValues topics;

    FolderValues(PartitionService service, int topicsMax) {
        this.reports = service.reports();
        this.views = service.views();
        this.partitions = service.partitions();
        this.topics = new TopicValues(topicsMax);
    }

    @Override
    public List<Sample> read(long nowMs) throws InterruptedException, ExecutionException {
        CompletableFuture<List<LogDirReport>> reported = new CompletableFuture<>();
        reports.request(reported::complete, reported::completeExceptionally);
        List<LogDirReport> folders = reported.get();
        ClusterView view = views.current();
        List<Sample> samples = new ArrayList<>();
        folders.forEach(folder -> add(samples, folder));
        samples.addAll(topics.samples(
                nowMs, partitions.traffic().sums(view.image().topics().byName().keySet()), sizes(folders, view)));
        return samples;
    }

    /** Reads the space of a folder that holds only the metadata log. */
    static List<Sample> spaceOf(LogDir folder) {
        List<Sample> samples = new ArrayList<>();
        add(samples, LogDirReport.of(folder, false, List.of()));
        return samples;
    }

    static void add(List<Sample> samples, LogDirReport folder) {
        boolean isOnline = folder.error() == ErrorCode.NONE;
        samples.add(of("log_dir_online", folder, isOnline ? 1 : 0));
        if (isOnline) {
            samples.add(of("log_dir_free_bytes", folder, folder.usableBytes()));
            samples.add(of("log_dir_volume_bytes", folder, folder.totalBytes()));
        }
    }

    private static Sample of(String name, LogDirReport folder, long value) {
        return new Sample.Level(MetricName.of(name, "log_dir", folder.path().toString()), value);
    }

    private static Map<String, Long> sizes(List<LogDirReport> folders, ClusterView view) {
        Map<String, Long> sizes = new TreeMap<>();
        for (LogDirReport folder : folders) {
            for (LogDirReport.Log log : folder.logs()) {
                String topic = log.partition().topic();
                PartitionRegistration registered =
                        view.image().topics().partition(topic, log.partition().partition());
                if (!log.isFuture() && registered != null && registered.leader() == view.nodeId()) {
                    sizes.merge(topic, log.sizeBytes(), Long::sum);
                }
            }
        }
        return sizes;
    }
}
