package io.ottla.broker.monitoring.scrape;

import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Sample;
import io.ottla.broker.part.Figures;
import io.ottla.broker.status.lag.GroupLags;
import io.ottla.broker.status.lag.OwnQueues;
import io.ottla.broker.status.traffic.TrafficAccounts;
import io.ottla.broker.status.watch.FindingCounts;
import io.ottla.controller.team.Teams;
import io.ottla.storage.dirs.LogDir;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The metrics that are read only when Prometheus asks for them: those of the process, data folders, topics and groups.
 * Any thread may read them.
 */
public final class ScrapedValues implements AutoCloseable {
    /** A page without findings would look like a healthy cluster. Prometheus waits 10 s for a page by default. */
    private static final long FIRST_SURVEY_PATIENCE_MS = 4_000;

    private final int seriesMax;
    private final LongSupplier clockMs;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<BackgroundReading> readings = new CopyOnWriteArrayList<>();

    /**
     * Begins with the values of the process.
     *
     * @param seriesMax limits how many topics and groups have time series of their own
     */
    public ScrapedValues(int seriesMax, LongSupplier clockMs) {
        this.seriesMax = seriesMax;
        this.clockMs = clockMs;
    }

    /** Adds the values of a broker. Called after the broker has opened its logs. */
    public void add(PartitionService partitions) {
        add(new FolderValues(partitions, seriesMax));
    }

    /**
     * Adds the disk space of the folder with the metadata log. Not called if the folder also has partitions, since
     * {@link #add(PartitionService)} then includes the folder.
     */
    public void add(LogDir metadataDir) {
        add(nowMs -> FolderValues.spaceOf(metadataDir));
    }

    /**
     * Adds the values of the groups that the broker coordinates. Called after the broker has begun to accept clients.
     */
    public void add(GroupLags lags, Supplier<Teams> teams) {
        GroupValues groups = new GroupValues(seriesMax, teams);
        add(nowMs -> {
            List<Sample> samples = new ArrayList<>(groups.samples(lags.read(nowMs)));
            lags.backup().ifPresent(mark -> samples.addAll(GroupValues.ofBackup(mark, nowMs)));
            return samples;
        });
    }

    /** Adds the findings of {@code ottla status}. They are those of the whole cluster, on each broker. */
    public void addFindings(Supplier<Optional<FindingCounts>> survey) {
        BackgroundReading.Work work =
                _ -> survey.get().map(ScrapedValues::samplesOf).orElse(List.of());
        readings.add(new BackgroundReading(work, FIRST_SURVEY_PATIENCE_MS, threads, clockMs));
    }

    static List<Sample> samplesOf(FindingCounts findings) {
        List<Sample> samples = new ArrayList<>();
        samples.add(new Sample.Level(MetricName.of("findings_complete"), findings.isComplete() ? 1 : 0));
        findings.counts()
                .forEach((labels, count) -> samples.add(new Sample.Level(new MetricName("finding", labels), count)));
        return samples;
    }

    /** Adds the work of share groups in the partitions that the broker leads. */
    public void add(OwnQueues queues) {
        QueueValues values = new QueueValues(seriesMax);
        add(nowMs -> values.samples(queues.read()));
    }

    /** Adds the traffic of users and clients. */
    public void add(TrafficAccounts.Reader traffic) {
        TrafficValues values = new TrafficValues(seriesMax);
        add(nowMs -> {
            TrafficAccounts.Period period = traffic.take().get();
            return values.samples(period.traffic(), period.spanMs());
        });
    }

    /** Adds the values of a part of another feature. */
    public void add(Figures figures) {
        Supplier<List<Sample>> reader = figures.newReader(seriesMax);
        add(_ -> reader.get());
    }

    private void add(BackgroundReading.Work work) {
        readings.add(new BackgroundReading(work, threads, clockMs));
    }

    public List<Sample> samples() {
        List<Sample> samples = new ArrayList<>(ProcessValues.samples());
        readings.forEach(reading -> samples.addAll(reading.samples()));
        return samples;
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
