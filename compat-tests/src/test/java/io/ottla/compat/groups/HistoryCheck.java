package io.ottla.compat.groups;

import io.ottla.compat.groups.Event.Assigned;
import io.ottla.compat.groups.Event.Committed;
import io.ottla.compat.groups.Event.CoordinatorKilled;
import io.ottla.compat.groups.Event.Crashed;
import io.ottla.compat.groups.Event.Delivered;
import io.ottla.compat.groups.Event.Lost;
import io.ottla.compat.groups.Event.Revoked;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/**
 * Checks the events in the history of a consumer group. The members commit all delivered records before a partition is
 * revoked. These are the rules:
 *
 * <ul>
 *   <li>A partition has one owner at a time. The owner gives the partition back before the next owner gets it. If the
 *       owner has crashed or lost the partition, the next owner need not wait. Once the next owner has the partition,
 *       the former owner gets no more records.
 *   <li>An owner begins at the last committed offset. After a crash, the next owner may begin later, but skips only
 *       records that were delivered before. The crashed member may have committed them without noting the commit.
 *       The same holds after a kill of the coordinator, until the next confirmed commit.
 *   <li>An owner gets records without gaps. Only the owner commits, and only the offset after its last delivered
 *       record.
 *   <li>At the end, every record has been delivered.
 * </ul>
 */
final class HistoryCheck {
    /** The time in which a member owns a partition. */
    private static final class Hold {
        private final String member;

        /** True if the member gives the partition back, or still has it at the end of the history. */
        private final boolean endsByItself;

        /** True if the member crashes while it owns the partition. */
        private final boolean ofACrash;

        /** True if another member has got the partition since. */
        private boolean superseded;

        /** The offset that must be delivered next, or -1 before the first delivery. */
        private long next = -1;

        private Hold(String member, boolean endsByItself, boolean ofACrash) {
            this.member = member;
            this.endsByItself = endsByItself;
            this.ofACrash = ofACrash;
        }
    }

    /** The state of a partition after the events so far. */
    private static final class Known {
        private final Map<String, Hold> holds = new TreeMap<>();
        private long committed;
        private long delivered;
        private boolean commitMayBeUnknown;
    }

    private final List<Event> events;
    private final Map<TopicPartition, Known> partitions = new HashMap<>();
    private final List<String> violations = new ArrayList<>();

    private HistoryCheck(List<Event> events) {
        this.events = events;
    }

    /**
     * The violations in a history.
     *
     * @param committedBefore the offsets that were committed before the first event
     * @param endOffsets the end offsets of the partitions, up to which all records must have been delivered
     */
    static List<String> violations(
            List<Event> events, Map<TopicPartition, Long> committedBefore, Map<TopicPartition, Long> endOffsets) {
        HistoryCheck check = new HistoryCheck(events);
        committedBefore.forEach((partition, offset) -> {
            check.known(partition).committed = offset;
            check.known(partition).delivered = offset;
        });
        for (int i = 0; i < events.size(); i++) {
            check.step(i);
        }
        endOffsets.forEach(check::checkEnd);
        return check.violations;
    }

    private void step(int index) {
        switch (events.get(index)) {
            case Assigned e -> assigned(index, e);
            case Revoked e -> ended(index, e.member(), e.partition());
            case Lost e -> ended(index, e.member(), e.partition());
            case Crashed e ->
                partitions.forEach((partition, known) -> {
                    if (known.holds.containsKey(e.member())) {
                        ended(index, e.member(), partition);
                    }
                });
            case CoordinatorKilled e ->
                partitions.values().forEach(known -> known.commitMayBeUnknown |= known.holds.containsKey(e.member()));
            case Delivered e -> delivered(index, e);
            case Committed e -> committed(index, e);
        }
    }

    private void assigned(int index, Assigned event) {
        Known known = known(event.partition());
        for (Hold other : known.holds.values()) {
            if (other.member.equals(event.member())) {
                report(index, "is already owned by this member");
            } else if (other.endsByItself) {
                report(index, "is still owned by " + other.member);
            } else {
                other.superseded = true;
            }
            known.commitMayBeUnknown |= other.ofACrash;
        }
        known.holds.put(event.member(), begin(index, event));
    }

    /** The ownership that begins with {@code event}. The later events tell how it ends. */
    private Hold begin(int index, Assigned event) {
        for (Event later : events.subList(index + 1, events.size())) {
            if (!later.member().equals(event.member())) {
                continue;
            }
            if (later instanceof Crashed) {
                return new Hold(event.member(), false, true);
            }
            if (later instanceof Lost lost && lost.partition().equals(event.partition())) {
                return new Hold(event.member(), false, false);
            }
            if (later instanceof Revoked revoked && revoked.partition().equals(event.partition())) {
                return new Hold(event.member(), true, false);
            }
        }
        return new Hold(event.member(), true, false);
    }

    private void ended(int index, String member, TopicPartition partition) {
        Known known = known(partition);
        Hold hold = known.holds.remove(member);
        if (hold == null) {
            report(index, "was not owned");
        } else {
            known.commitMayBeUnknown |= hold.ofACrash;
        }
    }

    private void delivered(int index, Delivered event) {
        Known known = known(event.partition());
        Hold hold = known.holds.get(event.member());
        if (hold == null) {
            report(index, "is not owned");
        } else if (hold.superseded) {
            report(index, "has another owner already");
        } else if (hold.next >= 0 && event.offset() != hold.next) {
            report(index, "should be offset " + hold.next);
        } else if (hold.next < 0 && !mayBeginAt(event.offset(), known)) {
            report(index, "should begin at the committed " + known.committed);
        }
        if (hold != null) {
            hold.next = event.offset() + 1;
        }
        known.delivered = Math.max(known.delivered, event.offset() + 1);
    }

    private static boolean mayBeginAt(long offset, Known known) {
        long latest = known.commitMayBeUnknown ? known.delivered : known.committed;
        return offset >= known.committed && offset <= latest;
    }

    private void committed(int index, Committed event) {
        Known known = known(event.partition());
        Hold hold = known.holds.get(event.member());
        if (hold == null || hold.superseded) {
            report(index, "is not owned");
        } else if (hold.next != event.offset()) {
            report(index, "should be " + hold.next);
        }
        known.committed = event.offset();
        known.commitMayBeUnknown = false;
    }

    private void checkEnd(TopicPartition partition, long endOffset) {
        long delivered = known(partition).delivered;
        if (delivered != endOffset) {
            violations.add(partition + ": delivered up to " + delivered + " of " + endOffset);
        }
    }

    private Known known(TopicPartition partition) {
        return partitions.computeIfAbsent(partition, p -> new Known());
    }

    private void report(int index, String what) {
        violations.add("event " + index + ", " + events.get(index) + ": " + what);
    }
}
