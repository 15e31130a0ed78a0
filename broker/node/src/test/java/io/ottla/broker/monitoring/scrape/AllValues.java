package io.ottla.broker.monitoring.scrape;

import io.ottla.broker.data.logs.LogDirReport;
import io.ottla.broker.metrics.Sample;
import io.ottla.broker.metrics.traffic.TrafficReport;
import io.ottla.broker.peer.client.BackupMark;
import io.ottla.broker.status.lag.GroupLags;
import io.ottla.broker.status.watch.FindingCounts;
import io.ottla.broker.tier.read.ReadCounts;
import io.ottla.broker.tier.wiring.TierFigures;
import io.ottla.broker.tier.wiring.TierValuesTest;
import io.ottla.controller.team.Teams;
import io.ottla.wire.api.ErrorCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** For {@code docs/appendix/metrics.md}: a sample of each metric that is computed only when Prometheus asks. */
public final class AllValues {
    private AllValues() {}

    public static List<Sample> samples() {
        List<Sample> samples = new ArrayList<>(ProcessValues.samples());
        FolderValues.add(samples, new LogDirReport(Path.of("data"), ErrorCode.NONE, 2, 1, false, List.of()));
        samples.addAll(new TopicValues(1).samples(1, Map.of(), Map.of("t", 1L)));
        samples.addAll(new GroupValues(1, () -> Teams.NONE)
                .samples(List.of(new GroupLags.Lag("g", "t", 1, OptionalLong.of(1)))));
        samples.addAll(new QueueValues(1).samples(List.of(QueueValuesTest.figures("g", 0, 1, 1))));
        samples.addAll(new TierFigures(() -> TierValuesTest.SNAPSHOT, () -> new ReadCounts(0, 0, 0))
                .newReader(1)
                .get());
        samples.addAll(GroupValues.ofBackup(new BackupMark(1, 1), 1));
        samples.addAll(new TrafficValues(1).samples(TrafficReport.EMPTY, 1));
        samples.addAll(ScrapedValues.samplesOf(new FindingCounts(true, Map.of(Map.of("kind", "k", "level", "l"), 1L))));
        return samples;
    }
}
