package io.ottla.formats.protobuf.print;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.SymbolVisibility;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import io.ottla.formats.protobuf.model.Fields;
import io.ottla.formats.protobuf.model.Literals;
import io.ottla.formats.protobuf.model.Names;
import io.ottla.formats.protobuf.model.Symbols;
import io.ottla.formats.protobuf.model.Syntax;
import io.ottla.formats.protobuf.print.Page.Section;
import io.ottla.formats.protobuf.syntax.Range;
import io.ottla.registry.format.InvalidSchemaException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Prints a file. */
public final class Printer {
    private static final Comparator<FieldDescriptor> BY_NUMBER = Comparator.comparingInt(FieldDescriptor::getNumber);
    private static final Comparator<GenericDescriptor> BY_NAME = Comparator.comparing(GenericDescriptor::getName);

    private final Page page = new Page();
    private final Syntax syntax;
    private final Style style;
    private final Spelling spelling;
    private final OptionPrinter options;
    private final FieldPrinter fields;

    private Printer(FileDescriptor file, Style style) {
        Symbols symbols = Symbols.visibleIn(file);
        syntax = Syntax.of(file);
        this.style = style;
        spelling = new Spelling(symbols, file, style);
        options = new OptionPrinter(symbols, spelling, style);
        fields = new FieldPrinter(spelling, options);
    }

    /** @throws InvalidSchemaException if a descriptor says something that no text can say */
    public static String print(FileDescriptor file, Style style) throws InvalidSchemaException {
        Printer printer = new Printer(file, style);
        printer.file(file);
        return printer.page.text();
    }

    private void file(FileDescriptor file) throws InvalidSchemaException {
        String scope = file.getPackage();
        page.line(Section.HEAD, syntax.statement());
        if (!scope.isEmpty()) {
            page.line(Section.HEAD, "package " + scope + ";");
        }
        imports(file.toProto());
        optionLines(file.toProto().getOptions(), scope);
        Agenda agenda = new Agenda();
        addTypes(agenda, file.getMessageTypes(), file.getEnumTypes(), groupsAmong(file.getExtensions()));
        addExtensions(agenda, file.getExtensions(), scope);
        agenda.print();
        for (ServiceDescriptor service : style.arrange(file.getServices(), BY_NAME)) {
            page.block(Section.SERVICES, "service " + service.getName(), () -> service(service, scope));
        }
    }

    private void imports(FileDescriptorProto file) {
        Map<Integer, String> modifiers = new HashMap<>();
        file.getWeakDependencyList().forEach(index -> modifiers.put(index, "weak "));
        file.getPublicDependencyList().forEach(index -> modifiers.put(index, "public "));
        Map<String, List<String>> byModifier = new TreeMap<>();
        for (int index = 0; index < file.getDependencyCount(); index++) {
            byModifier
                    .computeIfAbsent(modifiers.getOrDefault(index, ""), modifier -> new ArrayList<>())
                    .add(file.getDependency(index));
        }
        byModifier.forEach((modifier, paths) -> style.arrange(paths, Comparator.naturalOrder())
                .forEach(path -> page.line(Section.IMPORTS, "import " + modifier + Literals.quoted(path) + ";")));
        style.arrange(file.getOptionDependencyList(), Comparator.naturalOrder())
                .forEach(path -> page.line(Section.IMPORTS, "import option " + Literals.quoted(path) + ";"));
    }

    private void optionLines(Message declared, String scope) throws InvalidSchemaException {
        options.assignments(declared, scope).forEach(option -> page.line(Section.OPTIONS, "option " + option + ";"));
    }

    private void message(Descriptor message) throws InvalidSchemaException {
        DescriptorProto proto = message.toProto();
        reserved(Range.reservedIn(proto), Fields.NUMBER_MAX, proto.getReservedNameList());
        optionLines(proto.getOptions(), Names.parent(message.getFullName()));
        Agenda agenda = new Agenda();
        NavigableSet<Integer> ofFields = groupsAmong(message.getFields());
        ofFields.addAll(addFields(agenda, message));
        addOneofs(agenda, message);
        agenda.add(() -> extensionRanges(message));
        Set<Integer> implied = groupsAmong(message.getExtensions());
        implied.addAll(ofFields);
        addTypes(agenda, message.getNestedTypes(), message.getEnumTypes(), implied);
        addExtensions(agenda, message.getExtensions(), message.getFullName());
        if (!ofFields.isEmpty() && style != Style.MAPS_FIRST) {
            agenda.printBefore(ofFields.first());
        }
        agenda.print();
    }

    /** Returns the indexes of the maps' entries. No record names an entry, so they may swap places with each other. */
    private List<Integer> addFields(Agenda agenda, Descriptor message) throws InvalidSchemaException {
        Set<FieldDescriptor> maps = style == Style.WITH_ENTRIES ? Set.of() : FieldPrinter.mapsOf(message);
        List<Integer> entries = maps.stream()
                .map(map -> map.getMessageType().getIndex())
                .sorted()
                .toList();
        Iterator<Integer> places = entries.iterator();
        for (FieldDescriptor field : style.arrange(message.getFields(), BY_NUMBER)) {
            if (maps.contains(field)) {
                int place = style == Style.MAPS_FIRST ? Agenda.NO_MESSAGE : places.next();
                agenda.add(place, () -> page.line(Section.FIELDS, fields.map(field) + ";"));
            } else if (field.getRealContainingOneof() == null) {
                agenda.add(firstGroupAmong(List.of(field)), () -> field(field));
            }
        }
        return entries;
    }

    private void addOneofs(Agenda agenda, Descriptor message) throws InvalidSchemaException {
        for (OneofDescriptor oneof : style.arrange(message.getRealOneofs(), BY_NAME)) {
            int group = firstGroupAmong(oneof.getFields());
            List<FieldDescriptor> members =
                    group == Agenda.NO_MESSAGE ? style.arrange(oneof.getFields(), BY_NUMBER) : oneof.getFields();
            agenda.add(
                    group,
                    () -> page.block(Section.ONEOFS, "oneof " + oneof.getName(), () -> {
                        optionLines(oneof.toProto().getOptions(), message.getFullName());
                        for (FieldDescriptor member : members) {
                            field(member);
                        }
                    }));
        }
    }

    /** @param implied the indexes of the messages that maps and groups declare */
    private void addTypes(Agenda agenda, List<Descriptor> messages, List<EnumDescriptor> enums, Set<Integer> implied) {
        for (Descriptor message : messages) {
            if (!implied.contains(message.getIndex())) {
                String head = wordOf(message.toProto().getVisibility()) + "message " + message.getName();
                agenda.add(message.getIndex(), () -> page.block(Section.TYPES, head, () -> message(message)));
            }
        }
        for (EnumDescriptor type : style.arrange(enums, BY_NAME)) {
            String head = wordOf(type.toProto().getVisibility()) + "enum " + type.getName();
            agenda.add(() -> page.block(Section.TYPES, head, () -> enumeration(type)));
        }
    }

    private static String wordOf(SymbolVisibility visibility) {
        return switch (visibility) {
            case VISIBILITY_UNSET -> "";
            case VISIBILITY_LOCAL -> "local ";
            case VISIBILITY_EXPORT -> "export ";
        };
    }

    /** Each group gets a block of its own, which can stand between any two messages. */
    private void addExtensions(Agenda agenda, List<FieldDescriptor> extensions, String scope)
            throws InvalidSchemaException {
        Comparator<FieldDescriptor> byType =
                Comparator.comparing(field -> field.getContainingType().getFullName());
        List<List<FieldDescriptor>> blocks = new ArrayList<>();
        Map<Descriptor, List<FieldDescriptor>> plain = new LinkedHashMap<>();
        for (FieldDescriptor field : style.arrange(extensions, byType.thenComparing(BY_NUMBER))) {
            if (Fields.isGroup(field)) {
                blocks.add(List.of(field));
            } else {
                plain.computeIfAbsent(field.getContainingType(), type -> new ArrayList<>())
                        .add(field);
            }
        }
        blocks.addAll(plain.values());
        for (List<FieldDescriptor> block : blocks) {
            String head = "extend " + spelling.of(block.getFirst().getContainingType(), scope);
            agenda.add(
                    firstGroupAmong(block),
                    () -> page.block(Section.EXTENSIONS, head, () -> {
                        for (FieldDescriptor field : block) {
                            field(field);
                        }
                    }));
        }
    }

    private static NavigableSet<Integer> groupsAmong(List<FieldDescriptor> fields) throws InvalidSchemaException {
        NavigableSet<Integer> indexes = new TreeSet<>();
        for (FieldDescriptor field : fields) {
            if (Fields.isGroup(field)) {
                indexes.add(FieldPrinter.groupIndex(field));
            }
        }
        return indexes;
    }

    private static int firstGroupAmong(List<FieldDescriptor> fields) throws InvalidSchemaException {
        return groupsAmong(fields).stream().findFirst().orElse(Agenda.NO_MESSAGE);
    }

    private void field(FieldDescriptor field) throws InvalidSchemaException {
        if (Fields.isGroup(field)) {
            page.block(Section.FIELDS, fields.group(field), () -> message(field.getMessageType()));
        } else {
            page.line(Section.FIELDS, fields.plain(field) + ";");
        }
    }

    private void extensionRanges(Descriptor message) throws InvalidSchemaException {
        for (DescriptorProto.ExtensionRange range : style.arrange(
                message.toProto().getExtensionRangeList(),
                Comparator.comparingInt(DescriptorProto.ExtensionRange::getStart))) {
            List<String> assignments = options.assignments(range.getOptions(), Names.parent(message.getFullName()));
            String numbers = Range.until(range.getStart(), range.getEnd()).text(Fields.NUMBER_MAX);
            page.line(Section.RANGES, "extensions " + numbers + FieldPrinter.inBrackets(assignments) + ";");
        }
    }

    private void reserved(List<Range> ranges, int max, List<String> names) {
        for (Range range : style == Style.NORMALIZED ? Range.merged(ranges) : ranges) {
            page.line(Section.RESERVED, "reserved " + range.text(max) + ";");
        }
        for (String name : style.arrange(names, Comparator.naturalOrder())) {
            boolean isBare = syntax.isEdition() && Names.isIdentifier(name);
            page.line(Section.RESERVED, "reserved " + (isBare ? name : Literals.quoted(name)) + ";");
        }
    }

    /** The first value keeps its place, since it is the default. */
    private void enumeration(EnumDescriptor type) throws InvalidSchemaException {
        EnumDescriptorProto proto = type.toProto();
        String scope = Names.parent(type.getFullName());
        reserved(Range.reservedIn(proto), Integer.MAX_VALUE, proto.getReservedNameList());
        optionLines(proto.getOptions(), scope);
        Comparator<EnumValueDescriptor> firstThenByNumber =
                Comparator.comparingLong(value -> value.getIndex() == 0 ? Long.MIN_VALUE : value.getNumber());
        for (EnumValueDescriptor value : style.arrange(type.getValues(), firstThenByNumber)) {
            String brackets =
                    FieldPrinter.inBrackets(options.assignments(value.toProto().getOptions(), scope));
            page.line(Section.FIELDS, value.getName() + " = " + value.getNumber() + brackets + ";");
        }
    }

    private void service(ServiceDescriptor service, String scope) throws InvalidSchemaException {
        String inner = service.getFullName();
        optionLines(service.toProto().getOptions(), scope);
        for (MethodDescriptor method : style.arrange(service.getMethods(), BY_NAME)) {
            String head = "rpc " + method.getName() + " (" + (method.isClientStreaming() ? "stream " : "")
                    + spelling.of(method.getInputType(), inner) + ") returns ("
                    + (method.isServerStreaming() ? "stream " : "") + spelling.of(method.getOutputType(), inner) + ")";
            List<String> assignments = options.assignments(method.toProto().getOptions(), inner);
            if (assignments.isEmpty()) {
                page.line(Section.FIELDS, head + ";");
            } else {
                page.block(
                        Section.FIELDS,
                        head,
                        () -> assignments.forEach(option -> page.line(Section.OPTIONS, "option " + option + ";")));
            }
        }
    }
}
