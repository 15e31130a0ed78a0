package io.ottla.demo.queue;

/**
 * A worker's attempt at an order.
 *
 * @param number the broker's count of deliveries, from 1
 */
public record Attempt(Stage stage, String worker, String order, int number, boolean isDone) {
    @Override
    public String toString() {
        String done = switch (stage) {
            case PAYMENT -> "paid";
            case PACKING -> "packed";
            case SHIPPING -> "sent";
        };
        return "%-11s %s is %s%s"
                .formatted(
                        worker,
                        order,
                        isDone ? done : "declined and released",
                        number > 1 ? " (attempt " + number + ")" : "");
    }
}
