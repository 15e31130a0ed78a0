package io.ottla.demo.cricket;

/**
 * A ball of a cricket match, which is one event of the demo.
 *
 * @param number counts the balls of the match from 1 without gaps, so that readers notice a missing one
 * @param innings 1 or 2
 */
public record Ball(String matchId, int number, int innings, String batter, String bowler, Delivery delivery) {
    public Ball {
        if (number < 1) {
            throw new IllegalArgumentException("ball " + number);
        }
        if (innings != 1 && innings != 2) {
            throw new IllegalArgumentException("innings " + innings);
        }
    }
}
