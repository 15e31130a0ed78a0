package io.ottla.formats.protobuf.print;

import io.ottla.registry.format.InvalidSchemaException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The declarations of a file or a message, in their usual order. A map or a group declares a message too, so a
 * declaration moves forward where the messages would change their order otherwise.
 */
final class Agenda {
    static final int NO_MESSAGE = -1;

    private record Item(int messageIndex, Page.Content content) {}

    private final List<Item> items = new ArrayList<>();
    private final NavigableMap<Integer, Page.Content> waiting = new TreeMap<>();

    /** @param messageIndex the place of the first message that it declares */
    void add(int messageIndex, Page.Content content) {
        items.add(new Item(messageIndex, content));
        if (messageIndex != NO_MESSAGE) {
            waiting.put(messageIndex, content);
        }
    }

    void add(Page.Content content) {
        add(NO_MESSAGE, content);
    }

    void print() throws InvalidSchemaException {
        for (Item item : items) {
            if (item.messageIndex == NO_MESSAGE) {
                item.content.print();
            } else {
                printBefore(item.messageIndex + 1);
            }
        }
    }

    /** Prints the declarations that are still waiting, up to a message. */
    void printBefore(int messageIndex) throws InvalidSchemaException {
        while (!waiting.isEmpty() && waiting.firstKey() < messageIndex) {
            waiting.pollFirstEntry().getValue().print();
        }
    }
}
