package io.ottla.demo.cricket;

import java.util.Locale;
import java.util.Optional;

/** The messages for fans of a match: wickets, and hits of at least four runs. */
public final class Notification {
    private static final int BOUNDARY = 4;

    private Notification() {}

    /** The message for a ball. Most balls have none. */
    public static Optional<String> of(Ball ball) {
        return switch (ball.delivery()) {
            case Delivery.Hit hit ->
                hit.runs() < BOUNDARY
                        ? Optional.empty()
                        : Optional.of(ball.matchId() + ": " + ball.batter() + " hits " + hit.runs());
            case Delivery.Wide wide -> Optional.empty();
            case Delivery.Wicket wicket ->
                Optional.of(ball.matchId() + ": OUT! " + ball.batter() + ", "
                        + wicket.how().name().toLowerCase(Locale.ROOT) + " by " + ball.bowler());
        };
    }
}
