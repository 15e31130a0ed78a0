package io.ottla.broker.control.membership;

import io.ottla.broker.control.membership.Successors.Cover;

/**
 * Decides what a broker does about a disk that hangs. It gives up work only if others can take it. Pure.
 *
 * <pre>
 *   others can serve      some work hangs        the whole broker hangs
 *   no partition          STAY                   STAY
 *   some partitions       STEP_ASIDE             FENCE
 *   all partitions        FENCE                  FENCE
 * </pre>
 *
 * <p>A fenced broker gives its disk little to do, so a sick disk looks well. Each return of such a broker stops its
 * partitions for seconds. So it rests after a repeated hang, each time for twice as long, unless the cluster needs it.
 */
final class Withdrawal {
    /** Brokers on the same storage notice its hang within this time of each other, and tell each other. */
    static final long NOTICE_MS = 1_500;

    private static final long FIRST_REST_MS = 4_000;
    private static final long LONGEST_REST_MS = 32_000;
    private static final long FORGOTTEN_AFTER_MS = 600_000;

    private Course course = Course.STAY;
    private long wellMs;
    private long hungMs = Long.MIN_VALUE;
    private long restMs;

    enum Hang {
        NONE,
        PARTIAL,
        TOTAL
    }

    enum Course {
        STAY,
        /** The replicas on the disk step aside, each if its partition can spare it. */
        STEP_ASIDE,
        /** The broker asks the controller to fence it. */
        FENCE
    }

    Course course() {
        return course;
    }

    /** @param isHeard false while no controller answers */
    void step(Hang hang, Cover cover, boolean isHeard, long steadyMs) {
        if (hang == Hang.NONE) {
            wellMs = steadyMs;
            boolean rests = course == Course.FENCE && cover == Cover.ALL && steadyMs < hungMs + restMs;
            course = rests ? Course.FENCE : Course.STAY;
        } else if (steadyMs - wellMs >= NOTICE_MS) {
            // Silent controllers may hang on the same storage. They would read a new wish only when all is well again.
            Course next = courseFor(hang, cover);
            take(isHeard || next == Course.STAY ? next : course, steadyMs);
        }
    }

    private static Course courseFor(Hang hang, Cover cover) {
        return switch (cover) {
            case NONE -> Course.STAY;
            case SOME -> hang == Hang.TOTAL ? Course.FENCE : Course.STEP_ASIDE;
            case ALL -> Course.FENCE;
        };
    }

    private void take(Course next, long steadyMs) {
        if (next == Course.FENCE) {
            if (course != Course.FENCE) {
                boolean isRepeated = steadyMs < hungMs + FORGOTTEN_AFTER_MS;
                restMs = isRepeated ? Math.clamp(2 * restMs, FIRST_REST_MS, LONGEST_REST_MS) : 0;
            }
            hungMs = steadyMs;
        }
        course = next;
    }
}
