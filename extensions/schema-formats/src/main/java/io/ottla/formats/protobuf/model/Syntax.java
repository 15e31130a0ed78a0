package io.ottla.formats.protobuf.model;

import com.google.protobuf.DescriptorProtos.Edition;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.util.Optional;
import java.util.stream.Stream;

/** The versions of the language. */
public enum Syntax {
    PROTO2("proto2", Edition.EDITION_PROTO2),
    PROTO3("proto3", Edition.EDITION_PROTO3),
    EDITION_2023("2023", Edition.EDITION_2023),
    EDITION_2024("2024", Edition.EDITION_2024);

    private static final String EDITIONS = "editions";

    private final String word;
    private final Edition edition;

    Syntax(String word, Edition edition) {
        this.word = word;
        this.edition = edition;
    }

    /** @param keyword {@code syntax} or {@code edition} */
    public static Optional<Syntax> named(String keyword, String word) {
        return Stream.of(values())
                .filter(one -> one.keyword().equals(keyword) && one.word.equals(word))
                .findFirst();
    }

    /** Empty for an unknown syntax or edition. As in protoc's descriptors, proto2 may be unnamed. */
    public static Optional<Syntax> in(FileDescriptorProto file) {
        if (file.hasEdition()) {
            return Stream.of(values())
                    .filter(one -> one.isEdition()
                            && one.edition == file.getEdition()
                            && file.getSyntax().equals(EDITIONS))
                    .findFirst();
        }
        return file.getSyntax().isEmpty() ? Optional.of(PROTO2) : named("syntax", file.getSyntax());
    }

    public static Syntax of(FileDescriptor file) {
        return in(file.toProto()).orElseThrow();
    }

    public void putInto(FileDescriptorProto.Builder file) {
        if (isEdition()) {
            file.setSyntax(EDITIONS).setEdition(edition);
        } else if (this == PROTO3) {
            file.setSyntax(word);
        }
    }

    /** An edition has features in place of labels and groups. */
    public boolean isEdition() {
        return has(Edition.EDITION_2023);
    }

    /** Tells if this version has what came with an edition. */
    public boolean has(Edition introduced) {
        return edition.getNumber() >= introduced.getNumber();
    }

    /** The first statement of a file. */
    public String statement() {
        return keyword() + " = \"" + word + "\";";
    }

    private String keyword() {
        return isEdition() ? "edition" : "syntax";
    }
}
