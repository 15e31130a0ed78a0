package io.ottla.formats.json.pattern;

import java.util.function.LongConsumer;

/** A compiled pattern. */
interface Engine {
    boolean finds(String text, LongConsumer meter);
}
