package io.ottla.broker.mirror;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.mirror.report.MirrorSums;
import io.ottla.broker.mirror.report.PartitionReport;
import io.ottla.broker.mirror.report.SourceReport;
import io.ottla.broker.mirror.report.StopReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Turns a broker's report on one source into the signs for {@code ottla status} and the console. */
final class MirrorSigns {
    private MirrorSigns() {}

    static List<Sign> of(SourceReport report) {
        List<Sign> signs = new ArrayList<>();
        MirrorSums sums = MirrorSums.of(report.partitions());
        if (sums.partitions() > sums.stopped()) {
            signs.add(Sign.ofBroker(Sign.Type.MIRROR_LAG, sums.lagMs(), report.name() + " " + sums.lagRecords()));
        }
        for (PartitionReport one : report.partitions()) {
            if (!one.stopped().isEmpty()) {
                signs.add(new Sign(
                        Sign.Type.MIRROR_STOPPED, Optional.of(one.partition()), 1, StopReason.describe(one.stopped())));
            }
        }
        report.keeper().ifPresent(keeper -> {
            // The problems name topics and groups, which a viewer of the signs may not be allowed to know.
            if (!report.pattern().isEmpty() && !keeper.problems().isEmpty()) {
                signs.add(Sign.ofBroker(
                        Sign.Type.MIRROR_INCOMPLETE, keeper.problems().size(), report.name()));
            }
            long left = keeper.leftRecords().values().stream()
                    .mapToLong(Long::longValue)
                    .sum();
            if (left > 0) {
                signs.add(Sign.ofBroker(Sign.Type.MIRROR_LEFT_RECORDS, left, report.name()));
            }
        });
        return signs;
    }
}
