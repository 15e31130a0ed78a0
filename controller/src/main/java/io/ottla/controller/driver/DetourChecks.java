package io.ottla.controller.driver;

import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.PartitionRegistration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Tells if a heartbeat that names unreached brokers can change its sender's partitions. A link between two zones may
 * stay broken for hours, and each heartbeat repeats the report. The partitions need a check only while the report is
 * new, and once after each change of a link or of these partitions. Owned by {@link BrokerSessions}.
 */
final class DetourChecks {
    private final long lastingMs;
    /** The reports that name unreached brokers, by their senders. */
    private final Map<Integer, Report> reports = new HashMap<>();
    /** The senders whose partitions were checked since the last change. */
    private final Set<Integer> checked = new HashSet<>();

    private record Report(Set<Integer> unreached, long sinceMs) {}

    /** @param lastingMs the age after which time no longer changes the effect of a report */
    DetourChecks(long lastingMs) {
        this.lastingMs = lastingMs;
    }

    boolean isDue(int brokerId) {
        return !checked.contains(brokerId);
    }

    /** Notes a heartbeat, which has checked its sender's partitions if that was due. */
    void reported(int brokerId, Set<Integer> unreached, long nowMs) {
        Report known = reports.get(brokerId);
        if (!unreached.equals(known == null ? Set.of() : known.unreached())) {
            checked.clear();
            if (unreached.isEmpty()) {
                reports.remove(brokerId);
            } else {
                reports.put(brokerId, new Report(unreached, nowMs));
            }
        } else if (known != null && nowMs - known.sinceMs() >= lastingMs) {
            checked.add(brokerId);
        }
    }

    void changed(ImageDelta delta) {
        if (!delta.brokers().isEmpty()) {
            // The links of these brokers are forgotten, and begin anew with the next reports.
            reports.clear();
        }
        if (!delta.brokers().isEmpty() || !delta.configs().isEmpty() || delta.features()) {
            checked.clear();
        }
        if (checked.isEmpty()) {
            return;
        }
        for (ImageDelta.TopicDelta change : delta.topics().values()) {
            if (change instanceof ImageDelta.Created created) {
                created.topic().partitions().values().forEach(this::changed);
            } else if (change instanceof ImageDelta.Changed changed) {
                changed.partitions().forEach(id -> changed(changed.after().partition(id)));
            }
        }
    }

    private void changed(PartitionRegistration partition) {
        partition.replicas().toList().forEach(checked::remove);
    }

    void clockWasSet(long byMs) {
        reports.replaceAll((id, report) -> new Report(report.unreached(), report.sinceMs() + byMs));
    }
}
