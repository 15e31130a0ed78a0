package io.ottla.formats.avro;

import org.apache.avro.Schema;

/** The path to a field, such as {@code Order.items.price}. It becomes a text only for a message. */
record Place(Place parent, String name) {
    static final Place TOP = new Place(null, "the top level");

    private static final int NAME_LENGTH_MAX = 200;

    static Place of(Schema type) {
        return TOP.inside(type);
    }

    /** The first named type begins the path. Later ones are known by their fields. */
    Place inside(Schema type) {
        return isNamed(type) ? inside(type.getName()) : this;
    }

    Place inside(String typeName) {
        return this == TOP ? new Place(null, typeName) : this;
    }

    Place field(String fieldName) {
        return new Place(this, fieldName);
    }

    static boolean isNamed(Schema type) {
        return type.getType() == Schema.Type.RECORD
                || type.getType() == Schema.Type.ENUM
                || type.getType() == Schema.Type.FIXED;
    }

    /** Shortens a name for a message. */
    static String cut(String name) {
        return name.length() > NAME_LENGTH_MAX ? name.substring(0, NAME_LENGTH_MAX) + "..." : name;
    }

    @Override
    public String toString() {
        return parent == null ? cut(name) : parent + "." + cut(name);
    }
}
