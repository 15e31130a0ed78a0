package io.ottla.demo.cricket;

/** The outcome of a ball. */
public sealed interface Delivery {

    /** The runs that the batting team scores. */
    int runs();

    /** True if it counts as one of the six balls of the over. */
    boolean isLegal();

    /** An ordinary ball, with 0 to 6 runs. */
    record Hit(int runs) implements Delivery {
        public Hit {
            if (runs < 0 || runs > 6) {
                throw new IllegalArgumentException(runs + " runs off one ball");
            }
        }

        @Override
        public boolean isLegal() {
            return true;
        }
    }

    /** A ball out of the batter's reach. It scores one run, and is bowled again. */
    record Wide() implements Delivery {
        @Override
        public int runs() {
            return 1;
        }

        @Override
        public boolean isLegal() {
            return false;
        }
    }

    /** The batter is out. */
    record Wicket(Dismissal how) implements Delivery {
        @Override
        public int runs() {
            return 0;
        }

        @Override
        public boolean isLegal() {
            return true;
        }
    }

    /** The kinds of wicket that the bowler is credited with. */
    enum Dismissal {
        BOWLED,
        CAUGHT,
        LBW,
        STUMPED
    }
}
