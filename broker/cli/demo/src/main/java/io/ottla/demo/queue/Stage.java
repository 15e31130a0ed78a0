package io.ottla.demo.queue;

/** A step of an order. Each has a share group that reads one topic, and writes to the next. */
public enum Stage {
    PAYMENT("payment", "orders", "orders-paid"),
    PACKING("packing", "orders-paid", "orders-packed"),
    SHIPPING("shipping", "orders-packed", "orders-sent");

    final String group;
    final String input;
    final String output;

    Stage(String group, String input, String output) {
        this.group = group;
        this.input = input;
        this.output = output;
    }
}
