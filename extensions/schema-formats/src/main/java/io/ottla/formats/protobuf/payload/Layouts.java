package io.ottla.formats.protobuf.payload;

import com.google.protobuf.Descriptors.Descriptor;
import io.ottla.formats.protobuf.model.Symbols;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The layouts of a schema's messages. Each is made at its first use. Any thread may use them. */
public final class Layouts {
    private final Map<Descriptor, Layout> byType = new ConcurrentHashMap<>();
    private final Symbols symbols;

    public Layouts(Symbols symbols) {
        this.symbols = symbols;
    }

    /** A well-known type has its standard fields, even if a reference declares it. */
    Layout of(Descriptor type) {
        Layout known = byType.get(type);
        if (known != null) {
            return known;
        }
        Descriptor standard = WellKnown.type(type.getFullName()).orElse(type);
        return byType.computeIfAbsent(
                type, key -> new Layout(standard, symbols.extensionsOf(standard).values(), this));
    }

    Optional<Layout> named(String fullName) {
        return symbols.message(fullName).or(() -> WellKnown.type(fullName)).map(this::of);
    }
}
