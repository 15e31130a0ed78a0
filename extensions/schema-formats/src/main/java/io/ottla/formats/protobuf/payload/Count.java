package io.ottla.formats.protobuf.payload;

/** What an index counts. Clients take the messages of a descriptor, or those of a text, where maps have no entry. */
public enum Count {
    ALL_MESSAGES,
    WITHOUT_ENTRIES;

    Count other() {
        return this == ALL_MESSAGES ? WITHOUT_ENTRIES : ALL_MESSAGES;
    }
}
