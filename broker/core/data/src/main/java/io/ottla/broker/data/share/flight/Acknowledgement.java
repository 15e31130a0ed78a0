package io.ottla.broker.data.share.flight;

import java.util.ArrayList;
import java.util.List;

/**
 * A member's verdict on a range of records, as the request has it. Both offsets are included.
 *
 * @param types one for all the records, or one for each
 */
public record Acknowledgement(long firstOffset, long lastOffset, List<Byte> types) {
    private static final List<Type> TYPES = List.of(Type.values());

    /** The acknowledge types, in the order of their ids. */
    enum Type {
        /** The log has no record for the application at this offset. */
        GAP,
        ACCEPT,
        RELEASE,
        REJECT,
        RENEW
    }

    /** Neighbouring records with the same type. */
    record Run(long firstOffset, long lastOffset, Type type) {}

    /** Tells if the ranges ascend, and have the right number of known types. A range may begin where the last one ends. */
    public static boolean areWellFormed(List<Acknowledgement> acknowledgements) {
        long previousOffset = -1;
        for (Acknowledgement next : acknowledgements) {
            if (next.firstOffset < previousOffset || next.lastOffset < next.firstOffset || !next.hasValidTypes()) {
                return false;
            }
            previousOffset = next.lastOffset;
        }
        return true;
    }

    private boolean hasValidTypes() {
        for (byte type : types) {
            if (type < 0 || type >= TYPES.size()) {
                return false;
            }
        }
        return types.size() == 1 || types.size() - 1 == lastOffset - firstOffset;
    }

    /** Splits well-formed acknowledgements wherever the type changes. */
    static List<Run> runsOf(List<Acknowledgement> acknowledgements) {
        List<Run> runs = new ArrayList<>();
        acknowledgements.forEach(next -> next.addRunsTo(runs));
        return runs;
    }

    private void addRunsTo(List<Run> runs) {
        int from = 0;
        for (int index = 1; index < types.size(); index++) {
            if (!types.get(index).equals(types.get(from))) {
                runs.add(new Run(firstOffset + from, firstOffset + index - 1, TYPES.get(types.get(from))));
                from = index;
            }
        }
        runs.add(new Run(firstOffset + from, lastOffset, TYPES.get(types.get(from))));
    }
}
